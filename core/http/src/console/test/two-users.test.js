// After any two users' edits, each change is stored, or the draft names whose change it undoes.
// The console's modules run here without a page, against a node, since a browser would take seconds for each seed.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { LIST_EDITS, ORDER_EDITS, RandomEdits, assertChosen, assertMerged } from './random-edits.js';

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const SEEDS = Number(process.env.CONSOLE_DRAFT_SEEDS ?? 100);
const VALUES = ['size', 'mode'];
const PARTS = [...VALUES, 'hosts', 'routes', 'paths'];

const cluster = new Cluster();
const tokens = {};

/** All that the modules export. */
const app = {};

async function loadConsole() {
    const storage = new Map();
    const { fetch } = globalThis;
    Object.assign(globalThis, {
        window: { preact: {}, preactHooks: {}, oidc: { OidcClient: class {}, WebStorageStateStore: class {} } },
        location: new URL(`${cluster.url}console/`),
        sessionStorage: { getItem: (key) => storage.get(key) ?? null, setItem: (key, value) => storage.set(key, value), removeItem() {} },
        fetch: (url, request) => fetch(new URL(url, globalThis.location), request),
        addEventListener() {},
        removeEventListener() {},
    });
    for (const name of ['api', 'draft', 'rebase', 'session', 'writes', 'views/list', 'views/text']) {
        Object.assign(app, await import(`../app/${name}.js`));
    }
}

/** A namespace as the test sees it. Each part is a list of items: a value has one, and `paths` is a map whose order matters. */
function randomModel(random) {
    return {
        ...Object.fromEntries(VALUES.map((name) => [name, [random.item([''])]])),
        hosts: random.list(['']),
        routes: random.list(random.shape()),
        paths: random.list(['']),
    };
}

function entriesOf(model, parts = PARTS) {
    const keyOf = (part, value, i) => (VALUES.includes(part) ? part : part === 'paths' ? `paths.${value}` : `${part}[${i}]`);
    return parts.flatMap((part) =>
        model[part].flatMap(({ fields }, i) => Object.entries(fields).map(([rest, value]) => [keyOf(part, value, i) + rest, value])),
    );
}

function nested(fields) {
    const record = {};
    for (const [name, value] of Object.entries(fields)) {
        const [, field, index, inner] = name.match(/^\.(\w+)(?:\[(\d+)](?:\.(\w+))?)?$/);
        record[field] = index ? [...(record[field] ?? []), inner ? { [inner]: value } : value] : value;
    }
    return record;
}

function yamlOf(model) {
    const item = ({ fields }) => fields[''] ?? JSON.stringify(nested(fields));
    const paths = `{${model.paths.map((each) => `${item(each)}: ${item(each)}`).join(', ')}}`;
    const textOf = (part) =>
        VALUES.includes(part) ? item(model[part][0]) : part === 'paths' ? paths : `[${model[part].map(item).join(', ')}]`;
    return PARTS.map((part) => `${part}: ${textOf(part)}\n`).join('');
}

/** Returns the fields of each item of a part. */
function itemsIn(entries, part) {
    const items = new Map();
    for (const [key, value] of entries.filter(([key]) => key.startsWith(part))) {
        const [, index = items.size, rest = ''] = key.match(/\[(\d+)](.*)/) ?? [];
        items.set(Number(index), { ...items.get(Number(index)), [rest]: value });
    }
    return [...items].sort(([a], [b]) => a - b).map(([, fields]) => fields);
}

class User {
    changes = [];

    /** By part, whose version this user has chosen after a collision. */
    choices = {};

    /** `model` is the namespace as this user wants it. */
    constructor(name, namespace, random, model) {
        Object.assign(this, { name, namespace, random, model });
    }

    /** The modules have one tab, so the users take turns in it. */
    async act(action) {
        app.setToken(tokens[this.name]);
        app.setDraft(this.changes);
        const result = await action();
        this.changes = app.draft.value;
        return result;
    }

    edit(part) {
        const kinds = VALUES.includes(part) ? ['change'] : part === 'paths' ? ORDER_EDITS : LIST_EDITS;
        this.model = { ...this.model, [part]: this.random.edited(this.model[part], kinds) };
    }

    /** Begins an edit, and returns a function that adds it to the draft. */
    begin() {
        return this.act(() => this.random.pick([this.beginDialog, this.beginText]).call(this));
    }

    async beginDialog() {
        const { namespace } = this;
        const part = this.random.pick([...VALUES, 'hosts', 'hosts', 'routes', 'routes']);
        const { position: base } = await app.send('Head', 'head');
        const origin = { namespace, base, seen: this.changes.filter(({ key }) => key.startsWith(part)) };
        const list = !VALUES.includes(part) && (await app.beginListEdit(origin, part, namespace));
        this.edit(part);
        const items = this.model[part].map(({ fields }) => Object.entries(fields).map(([rest, value]) => ({ rest, value })));
        const changes = list ? app.listChanges({ ...list, items }) : [{ key: part, value: items[0][0].value }];
        return () => this.act(() => app.addToDraft(origin, changes));
    }

    async beginText() {
        const { namespace, changes: seen } = this;
        const body = { format: 'yaml', changes: app.valuesOf(seen), order: seen.find((change) => change.order)?.order };
        const read = await app.send('Text', 'texts/-', { query: { namespaceName: namespace }, body });
        for (let edits = this.random.below(3); edits >= 0; edits--) {
            this.edit(this.random.pick([...PARTS, 'paths']));
        }
        const edit = { ...read, namespace, base: read.position, seen, edited: yamlOf(this.model) };
        return () => this.act(async () => app.addToDraft(edit, await app.textChanges(edit, 'yaml')));
    }

    async draftSome() {
        for (let edits = this.random.below(3); edits >= 0; edits--) {
            await (
                await this.begin()
            )();
        }
    }

    compare() {
        return this.act(app.rebaseDraft);
    }

    /** Compares only if the node refuses the draft, as the page does. */
    async save() {
        const write = (dryRun) =>
            this.act(() => app.send('Tried', 'transactions', { query: { dryRun }, body: app.transaction(this.changes) }));
        if (this.changes.length > 0) {
            await ((await write(true)).refusal && this.compare());
            await this.choose();
            await (this.changes.length > 0 && write(false));
        }
    }

    /** Takes either version of each collision. */
    choose() {
        for (const unit of app.unitsOf(this.changes)) {
            const [{ key, base, undoes = {}, collision }] = unit;
            const authors = [...Object.values(undoes), ...app.undoneBy(unit).flatMap((cause) => cause.authors)];
            if (authors.length > 0) {
                assert.deepEqual([...new Set(authors)], ['user:alice']);
                const isTaken = collision && this.random.pick([true, false]);
                this.choices[key.replace('[..]', '') || 'paths'] = isTaken ? 'theirs' : 'mine';
                const theirs = isTaken && !collision.isStored ? collision.theirs.map((change) => ({ ...change, base })) : [];
                this.changes = [...this.changes.filter((change) => !isTaken || !unit.includes(change)), ...theirs];
            }
        }
    }
}

/** Alice saves while Bob has a draft, and perhaps an unfinished edit, which he resumes before or after he compares. */
async function editAtOnce(seed) {
    const random = new RandomEdits(seed);
    const namespace = `both-${seed}`;
    const base = randomModel(random);
    await cluster.api(`PUT namespaces/${namespace}`, { values: Object.fromEntries(entriesOf(base)) });
    const [alice, bob] = ['alice', 'bob'].map((name) => new User(name, namespace, random, base));

    await bob.draftSome();
    const resume = random.pick([true, true, false]) && (await bob.begin());
    await alice.draftSome();
    await alice.save();
    await (random.pick([true, true, false]) && bob.compare());
    await (resume && resume());
    await bob.save();

    const stored = Object.entries((await cluster.api(`GET namespaces/${namespace}`)).values);
    for (const part of PARTS) {
        const merge = { base: base[part], mine: bob.model[part], theirs: alice.model[part], merged: itemsIn(stored, part) };
        const [chosen, other] = bob.choices[part] === 'mine' ? [merge.mine, merge.theirs] : [merge.theirs, merge.mine];
        assert.doesNotThrow(
            () => (bob.choices[part] ? assertChosen({ ...merge, chosen, other }) : assertMerged(merge)),
            JSON.stringify(merge),
        );
    }
}

describe('two users', { timeout: 900_000 }, () => {
    before(async () => {
        await cluster.start(1);
        for (const name of ['alice', 'bob']) {
            await cluster.confab(`access grant user:${name} --everything WRITE`);
            tokens[name] = await cluster.provider.token(name);
        }
        await loadConsole();
        // Only Bob's own draft is replaced, by an edit that he has begun with it.
        globalThis.confirm = () => true;
    });

    after(() => cluster.stop());

    test(`lose no change without a name, with the seeds ${FIRST_SEED} to ${FIRST_SEED + SEEDS - 1}`, async () => {
        for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            await editAtOnce(seed).catch((error) => assert.fail(`FIRST_SEED=${seed}: ${error.stack}`));
        }
    });
});
