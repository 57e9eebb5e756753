title: Why does the shop get eight pods instead of five?
story: >-
  When an object changes, an **informer** puts its name, or **key**, into this queue. Several workers take keys, and
  **reconcile** them: they count the object's pods, and create the missing ones.
hint: >-
  Remember two sets: the keys that a worker has, and the keys that have changed since they were taken. `done` can put a
  key back.
found: >-
  A key that changes during its reconcile must wait until that reconcile is done. Kubernetes' controllers use such a
  **workqueue**, which calls the two states of a key **dirty** and **processing**.
task: Change this class so that no two workers have the same key, and yet no change is lost.
result: The class `Queue` needs these three methods, and may have any fields.
names:
  add('default/shop'): The informer calls it whenever the object has changed.
  take(): A free worker calls it. Return a key, or `undefined` if there is nothing to do.
  done('default/shop'): The worker calls it at the end of its reconcile.
situations: [demo, comesToRest, manyEvents, twoObjects, bothChange]
call: |
  function Queue() {
    const queue = new (yourLines({}))()
    return { add: (key) => queue.add(key), take: () => queue.take() ?? undefined, done: (key) => queue.done(key) }
  }
after: return Queue
repair: |
  class Queue {
    waiting: string[] = []
    dirty = new Set<string>() // changed since its last reconcile began
    processing = new Set<string>() // a worker has it

    add(key: string) {
      if (this.dirty.has(key)) return
      this.dirty.add(key)
      if (!this.processing.has(key)) this.waiting.push(key)
    }
    take() {
      const key = this.waiting.shift()
      if (key === undefined) return undefined
      this.dirty.delete(key)
      this.processing.add(key)
      return key
    }
    done(key: string) {
      this.processing.delete(key)
      if (this.dirty.has(key)) this.waiting.push(key)
    }
  }
secondDesign: |
  class Queue {
    #waiting = new Set()
    private busy = new Set()
    add = (key) => this.#waiting.add(key)
    done = (key) => this.busy.delete(key)
    take() {
      const key = [...this.#waiting].find((each) => !this.busy.has(each))
      if (!key) return null
      this.#waiting.delete(key)
      this.busy.add(key)
      return key
    }
  }
wrong:
  - harms: bothChange
    lines: |
      class Queue {
        waiting = []
        busy = new Set()
        add(key) {
          if (this.busy.has(key)) this.dirty = key
          else if (!this.waiting.includes(key)) this.waiting.push(key)
        }
        take() {
          this.busy.add(this.waiting[0])
          return this.waiting.shift()
        }
        done(key) {
          this.busy.delete(key)
          if (this.dirty !== key) return
          this.dirty = undefined
          this.add(key)
        }
      }
  - harms: manyEvents
    lines: |
      class Queue {
        waiting = []
        dirty = new Set()
        busy = new Set()
        add(key) {
          if (this.busy.has(key)) this.dirty.add(key)
          else this.waiting.push(key)
        }
        take() {
          this.busy.add(this.waiting[0])
          return this.waiting.shift()
        }
        done(key) {
          this.busy.delete(key)
          if (this.dirty.delete(key)) this.waiting.push(key)
        }
      }
  - harms: twoObjects
    lines: |
      class Queue {
        waiting = []
        add(key) {
          if (!this.waiting.includes(key)) this.waiting.push(key)
        }
        take() {
          if (this.busy) return undefined
          this.busy = this.waiting.shift()
          return this.busy
        }
        done() {
          this.busy = undefined
        }
      }
