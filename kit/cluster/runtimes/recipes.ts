/** The container runtimes that a node can have of its own. */
import type { CriRuntimeName } from '../data/runtime-names.ts'
import { containerd } from './containerd.ts'
import { criO } from './cri-o.ts'
import type { RuntimeRecipe } from './runtime-recipe.ts'

export const RUNTIME_RECIPES: Readonly<Record<CriRuntimeName, RuntimeRecipe>> = { containerd, 'cri-o': criO }
