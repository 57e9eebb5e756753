/** Runs before a lesson's own script has arrived. It keeps a click on an answer, and says so if a script does not come. */

export function standInWhileLoading(): void {
  document.addEventListener('click', ({ target }) => {
    const answer = (target as Element).closest('.question:not(.asked) .answer')
    if (answer && !answer.parentElement!.querySelector('[aria-pressed]')) answer.setAttribute('aria-pressed', 'true')
  })
  const tell = ({ target }: Event) => {
    if (!(target instanceof HTMLScriptElement)) return
    const name = target.getAttribute('src')?.split('?')[0]
    tellLoadFailure(`${name} could not be loaded.`)
  }
  // The error of an element does not bubble.
  document.addEventListener('error', tell, { capture: true })
}

export function tellLoadFailure(reason: string): void {
  const notice = document.querySelector('.loading')
  notice?.classList.add('failed')
  notice?.replaceChildren(`The lesson cannot start. ${reason} Check your connection, and reload the page.`)
}
