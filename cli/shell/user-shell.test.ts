import { expect, it } from 'vitest'
import { isWindowsShell, setVariable, unsetVariable, useKubeconfig, withNpmCmd } from './user-shell.mjs'

it('takes Git Bash on Windows for a POSIX shell', () => {
  expect(isWindowsShell('win32', {})).toBe(true)
  expect(isWindowsShell('win32', { SHELL: '/usr/bin/bash' })).toBe(false)
  expect(isWindowsShell('darwin', {})).toBe(false)
})

it('sets KUBECONFIG in the way of each shell', () => {
  const path = '.cluster\\default\\kubeconfig'
  expect(useKubeconfig(path, false)).toBe('export KUBECONFIG=.cluster/default/kubeconfig')
  expect(useKubeconfig(path, true)).toBe(`$env:KUBECONFIG = '${path}'    # in cmd.exe: set KUBECONFIG=${path}`)
  expect(useKubeconfig("/Ada's kit/kubeconfig", false)).toBe("export KUBECONFIG='/Ada'\\''s kit/kubeconfig'")
})

it('sets and removes other variables in the way of each shell', () => {
  expect(setVariable('A', 'http://a:1,http://b:2', false)).toBe('export A=http://a:1,http://b:2')
  expect(setVariable('A', "it's", true)).toBe("$env:A = 'it''s'")
  expect([unsetVariable('A', false), unsetVariable('A', true)]).toEqual(['unset A', '$env:A = $null'])
})

it('names npm.cmd only where PowerShell would drop the "--"', () => {
  const text = 'npm start -- --small, npm run cluster -- down, npm run lab 3'
  expect(withNpmCmd(text)).toBe('npm.cmd start -- --small, npm.cmd run cluster -- down, npm run lab 3')
})
