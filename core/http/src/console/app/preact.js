// Preact's module for hooks needs an import map, which would be an inline script. So index.html loads both as plain scripts.
export const { h, render, Fragment } = window.preact;
export const { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } = window.preactHooks;

/**
 * A value that several views show.
 * @template T
 */
export class Shared extends EventTarget {
    /** @param {T} value */
    constructor(value) {
        super();
        this.value = value;
    }

    /** @param {T} value */
    set(value) {
        this.value = value;
        this.dispatchEvent(new Event('change'));
    }

    /** Returns the value, and renders the calling component again when it changes. */
    use() {
        const [, setSeen] = useState(this.value);
        useLayoutEffect(() => {
            const update = () => setSeen(this.value);
            this.addEventListener('change', update);
            update();
            return () => this.removeEventListener('change', update);
        }, []);
        return this.value;
    }
}
