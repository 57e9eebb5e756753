/** A browser tab as a person uses it, with real keys and clicks. It is the same for Chromium, Firefox and WebKit. */
import type { KeyInput, Page } from 'puppeteer-core'

export type Key =
  'Control' | 'Shift' | 'Enter' | 'End' | 'Delete' | 'Backspace' | 'Escape' | 'Tab' | 'ArrowLeft' | 'a' | 'z'

export interface Tab {
  goto(url: string): Promise<unknown>
  reload(): Promise<unknown>
  click(selector: string): Promise<void>
  /** Presses one key for each character. */
  type(text: string): Promise<void>
  /** Holds these keys down together. */
  press(...keys: Key[]): Promise<void>
  /** Reads from the page. */
  evaluate<Value>(expression: string): Promise<Value>
  close(): Promise<void>
}

export function puppeteerTab(page: Page, close = () => page.close()): Tab {
  return {
    goto: (url) => page.goto(url),
    reload: () => page.reload(),
    click: (selector) => page.click(selector),
    type: (text) => page.keyboard.type(text),
    async press(...keys: KeyInput[]) {
      for (const key of keys) await page.keyboard.down(key)
      for (const key of keys.toReversed()) await page.keyboard.up(key)
    },
    evaluate: <Value>(expression: string) => page.evaluate(expression) as Promise<Value>,
    close,
  }
}
