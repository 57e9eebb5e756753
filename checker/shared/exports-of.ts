/** The names that a source file exports. They tell which file of a lab it is, whatever its own name. */
export function exportsOf(text: string): string[] {
  return [...text.matchAll(/^export (?:async |abstract )*(?:function|class|const|interface|type) (\w+)/gm)].map(
    (match) => match[1]!,
  )
}
