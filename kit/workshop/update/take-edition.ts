// `npm run update` of an earlier edition starts the new edition's updater by this path.
import '../../../cli/edition/take-edition.ts'
