/** The script of all pages that `npm run site` writes. A host may be out of reach, so they offer an offline copy. */
import './main.ts'
import { offerOfflineCopy } from './offline.ts'

addEventListener('load', offerOfflineCopy)
