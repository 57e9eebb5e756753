/**
 * What the small proxy is handed: the two programs that read and write the packet rules of its node. The rules outlive
 * the proxy.
 */

export interface Iptables {
  /**
   * `iptables-save`: all rules of the tables `nat` and `filter`. `parseIptablesSave` in `#kit/contracts/proxy-rules.ts`
   * reads this text.
   */
  save(): Promise<string>
  /**
   * `iptables-restore --noflush`: applies the text, each table in one transaction. One line that the kernel refuses
   * fails its whole table.
   */
  restore(text: string): Promise<void>
}
