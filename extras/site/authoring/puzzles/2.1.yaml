title: Why can this namespace never be deleted?
story: >-
  The **API server** stores all objects of a cluster. Its paths have the form `resource/name/subresource`, as in
  `pods/shop/status`. For an object in a **namespace**, which is like a folder, `namespaces/test/` comes first. But a
  namespace is an object, too, and has two subresources of its own: `status` and `finalize`.
hint: >-
  `namespaces/test/pods` and `namespaces/test/status` have the same shape. Only the word in `parts[2]` can tell them
  apart.
found: >-
  The shape of a path is not enough, so the server must know the two **subresources** of a namespace by name. Kubernetes
  calls the parsed path **RequestInfo**, and checks permissions against it. It had this bug until 2016, and fixed it
  with a list of these two words.
task: Change these lines so that the server also understands the subresources of a namespace.
result: Afterwards, `parts` must hold the resource, the name and the subresource, as far as the path has them.
names:
  parts: "`['namespaces', 'test', 'pods', 'shop']` or `['namespaces', 'test', 'status']`"
  namespace: "`''` at first. Set it for a request inside a namespace."
situations: [demo, otherPaths]
call: |
  const read = yourLines({ parts, namespace })
  namespace = read.namespace
  parts.splice(0, parts.length, ...read.parts)
before: void (() => {
after: "})(); return { parts, namespace }"
repair: |
  // Directly after the name of a namespace, these two words are subresources.
  const isSubresource = ['status', 'finalize'].includes(parts[2])
  if (parts[0] === 'namespaces' && parts.length > 2 && !isSubresource) {
    namespace = parts[1]!
    parts.splice(0, 2) // what remains is resource, name and subresource
  }
secondDesign: |
  const found = /^namespaces\/([^/]+)\/(?!status$|finalize$)(.+)/.exec(parts.join('/'))
  if (!found) return
  namespace = found[1]
  parts = found[2].split('/')
wrong:
  - harms: otherPaths
    lines: if (parts[0] === 'namespaces' && (parts.length > 3 || parts[2] === 'pods')) namespace = parts.splice(0, 2)[1]
  - harms: otherPaths
    lines: |
      if (parts[0] === 'namespaces' && parts.length > 2 && !['status', 'finalize'].includes(parts.at(-1))) {
        namespace = parts.splice(0, 2)[1]
      }
