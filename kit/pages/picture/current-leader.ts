/** A leader of etcd that is cut off may not know that it is deposed. Of several leaders, the one with the highest term counts. */

export function currentLeader<Member extends { readonly role: string; readonly term: number }>(
  members: Iterable<Member | undefined>,
): Member | undefined {
  const leaders = [...members].filter((member): member is Member => member?.role === 'leader')
  return leaders.sort((a, b) => b.term - a.term)[0]
}
