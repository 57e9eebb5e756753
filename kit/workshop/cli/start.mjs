// The installed package, and the editor settings and scripts of earlier releases, start commands by this path.
import '../../../cli/start.mjs'
