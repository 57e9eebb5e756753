/**
 * What the small proxy is handed: the two programs that read and write the packet rules of its node. The rules outlive
 * the proxy.
 */

export interface Iptables {
  /**
   * `iptables-save`: all rules of the tables `nat` and `filter`. `parseIptablesSave` in `#kit/contracts/proxy-rules.ts`
   * reads this text. The kernel has its own spelling: `-d 10.96.0.10` comes back as `-d 10.96.0.10/32`. A plain jump,
   * such as `-j KUBE-SERVICES`, stays as it is. If it fails, you know nothing about the rules.
   */
  save(): Promise<string>
  /**
   * `iptables-restore --noflush`: applies the text, each table in one transaction. One line that the kernel refuses
   * fails its whole table and those after it. The tables before it stay applied. A call can also fail for other
   * reasons, even after it has applied all tables.
   */
  restore(text: string): Promise<void>
}
