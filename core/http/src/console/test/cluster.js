// Voters and an application, each a process of the packaged jar, behind a proxy with a sub-path.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { startProvider } from './provider.js';

const built = path.resolve('../../../cli/target');
const classPath =
    process.env.CONSOLE_CLASS_PATH ??
    path.join(
        built,
        fs.readdirSync(built).find((name) => name.endsWith('-cli.jar')),
    );

/** The classes that a command has loaded, which halve the start of later JVMs. Each build of the jar gets its own. */
const ARCHIVE = path.join(built, `console-tests-${Math.trunc(fs.statSync(classPath.split(path.delimiter)[0]).mtimeMs)}.jsa`);
const JAVA = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xlog:disable', '-cp', classPath];
const archiveOptions = (mayCreate) => {
    if (fs.existsSync(ARCHIVE)) {
        return [`-XX:SharedArchiveFile=${ARCHIVE}`];
    }
    return mayCreate && !process.env.CONSOLE_CLASS_PATH ? [`-XX:ArchiveClassesAtExit=${ARCHIVE}`] : [];
};
const MAIN = 'dev.confab.cli.Main';

/** Below the ports that the system gives to connections. */
const FIRST_PORT = Number(process.env.CONSOLE_FIRST_PORT ?? 9610);

const nodeAddress = (i) => `127.0.0.1:${FIRST_PORT + 2 * i}`;
const apiPort = (i) => FIRST_PORT + 2 * i + 1;

/** Free in a cluster of one voter. */
export const SPARE_ADDRESS = nodeAddress(2);

export class Cluster {
    home = fs.mkdtempSync(path.join(os.tmpdir(), 'confab-console-'));
    environment = { PATH: process.env.PATH, HOME: this.home, TMPDIR: this.home };
    processes = [];
    seed = nodeAddress(0);

    /** The index of the node to which the proxy leads. */
    backend = 0;

    /** What happens to the next write: it is `dropped`, or its node is `killed` before the answer gets out. */
    fault = '';

    /** Options of the nodes that replace the usual ones. */
    nodeOptions = {};

    /** Takes further options of the HTTP API. */
    constructor(apiOptions = {}) {
        this.apiOptions = apiOptions;
    }

    async makeCertificates() {
        const certificate = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2';
        await this.run('openssl', `${certificate} -subj /CN=authority -keyout ca.key -out ca.pem`.split(' '));
        await this.run(
            'openssl',
            `${certificate} -subj /CN=localhost -keyout node.key -out node.pem -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost`.split(
                ' ',
            ),
        );
        const read = (name) => fs.readFileSync(path.join(this.home, name));
        return { cert: read('node.pem'), key: read('node.key') };
    }

    async start(voters = 3) {
        this.proxy = http.createServer((request, response) => this.forward(request, response)).listen(0, '127.0.0.1');
        await once(this.proxy, 'listening');
        this.url = `http://127.0.0.1:${this.proxy.address().port}/tools/confab/`;
        this.provider = await startProvider(await this.makeCertificates(), `${this.url}console/`);
        const { issuer } = this.provider;
        const tokens = { issuer, audience: 'confab', authority: 'ca.pem', 'name-claim': 'email' };
        await Promise.all(Array.from({ length: voters }, (_, i) => this.startNode(i, voters, tokens, { issuer, 'client-id': 'console' })));
        await Promise.all([
            voters > 1 && this.launch([path.resolve('test/Orders.java'), nodeAddress(0)]),
            this.confab('access grant user:root --everything ADMIN'),
        ]);
        await this.confab('access enforce --yes');
    }

    /** Starts one of the voters, or after them a follower, and returns the address of its console. */
    async startNode(i, voters, tokens, login) {
        const confab = {
            node: `config-${i}`,
            listen: nodeAddress(i),
            'data-directory': i < voters ? `${i}` : undefined,
            seeds: Array.from({ length: voters }, (_, voter) => nodeAddress(voter)),
            'election-timeout': '2s',
            'write-deadline': '60s',
            tls: { certificate: 'node.pem', key: 'node.key', authority: 'ca.pem', voters: 'localhost' },
            tokens,
            'http-api': { listen: `127.0.0.1:${apiPort(i)}`, console: true, login, ...this.apiOptions },
            ...this.nodeOptions,
        };
        fs.writeFileSync(path.join(this.home, `${i}.json`), JSON.stringify({ confab }));
        fs.writeFileSync(path.join(this.home, 'confab.json'), JSON.stringify({ confab: { seeds: confab.seeds, tls: confab.tls } }));
        await this.launch([MAIN, 'node', `--config=${i}.json`, '--label=region=eu', `--label=zone=eu-${i}`]);
        return `http://127.0.0.1:${apiPort(i)}/console/`;
    }

    /** Starts another cluster, of one node, and returns the link that it prints. */
    async startTrial() {
        return (await this.launch([MAIN, 'node', '--console', '--listen=127.0.0.1:0', `--http-api=127.0.0.1:${apiPort(3)}`])).match(
            /http:\S+/,
        )[0];
    }

    /** Starts an agent that serves flags, and returns its URL. */
    async startAgent(...words) {
        const started = await this.launch([MAIN, 'agent', '--config=confab.json', '--ofrep=127.0.0.1:0', ...words], 'stderr', 'by OFREP');
        return started.match(/by OFREP at (\S+)/)[1];
    }

    /** Starts an agent, and returns its process once it has written that file. */
    async startFileAgent(file, ...words) {
        let failure;
        this.launch([MAIN, 'agent', '--config=confab.json', `--to=${file}`, ...words]).catch((error) => (failure = error));
        const agent = this.processes.at(-1);
        for (let polls = 0; !fs.existsSync(path.join(this.home, file)); polls++) {
            assert.ifError(failure);
            assert.ok(polls < 1200, `expected ${file} within two minutes`);
            await pause(100);
        }
        return agent;
    }

    /** Suspends the leader of three voters, does that, and lets it go on once another one leads. */
    async replaceLeader(meanwhile) {
        const { leader } = await this.api('GET head?sync=true');
        const index = Number(leader.at(-1));
        this.backend = (index + 1) % 3;
        this.processes[index].kill('SIGSTOP');
        try {
            await meanwhile();
            for (let polls = 0; [leader, undefined].includes((await this.api('GET head')).leader); polls++) {
                assert.ok(polls < 600, 'expected another leader within a minute');
                await pause(100);
            }
        } finally {
            this.processes[index].kill('SIGCONT');
        }
    }

    /** Replaces all nodes with one that starts from a backup. */
    async restore() {
        await this.confab('backup saved');
        await this.killAll();
        fs.rmSync(path.join(this.home, '0'), { recursive: true });
        await this.confab('restore saved --cluster confab --node config-0 --data-directory 0');
        await this.launch([MAIN, 'node', '--config=0.json']);
        this.backend = 0;
    }

    confab(line) {
        return this.run('java', [...archiveOptions(true), ...JAVA, MAIN, '--config=confab.json', '--timeout=60s', ...line.split(' ')]);
    }

    /** Sends a request as the administrator. */
    async api(line, body) {
        return JSON.parse(await this.answer(line, body));
    }

    /** Returns the keys of a namespace in their order, which an object would lose for those that are numbers. */
    async keys(namespace) {
        const text = await this.answer(`GET namespaces/${namespace}`);
        return Object.keys(JSON.parse(text).values).sort((a, b) => text.lastIndexOf(`"${a}":`) - text.lastIndexOf(`"${b}":`));
    }

    async answer(line, body) {
        const [method, target] = line.split(' ');
        const headers = { Authorization: `Bearer ${await this.provider.token('root')}` };
        const response = await fetch(`http://127.0.0.1:${apiPort(this.backend)}/v1/${target}`, {
            method,
            headers,
            body: typeof body === 'object' ? JSON.stringify(body) : body,
        });
        const text = await response.text();
        assert.ok(response.ok, `${line}: ${text}`);
        return text;
    }

    killAll() {
        return Promise.all(this.processes.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')));
    }

    async stop() {
        await this.killAll();
        [this.proxy, this.provider?.server].forEach((server) => server?.close().closeAllConnections());
        fs.rmSync(this.home, { recursive: true });
    }

    run(program, words) {
        return promisify(execFile)(program, words, { cwd: this.home, env: this.environment });
    }

    launch(words, stream = 'stdout', sign = 'is ready') {
        const child = spawn('java', [...archiveOptions(false), ...JAVA, ...words], { cwd: this.home, env: this.environment });
        this.processes.push(child);
        let log = '';
        child.stderr.on('data', (text) => (log += text));
        return new Promise((resolve, reject) => {
            child[stream].on('data', (text) => text.includes(sign) && resolve(String(text)));
            child.on('exit', () => reject(new Error(log)));
        });
    }

    forward(request, response) {
        const fault = request.url.includes('because=') && this.fault;
        const fail = () => response.headersSent || response.writeHead(502).end();
        if (fault) {
            this.fault = '';
        }
        if (fault === 'dropped' || !request.url.startsWith('/tools/confab/')) {
            return fail();
        }
        const target = {
            host: '127.0.0.1',
            port: apiPort(this.backend),
            path: request.url.slice('/tools/confab'.length),
            method: request.method,
            headers: request.headers,
        };
        const upstream = http.request(target, (answer) => {
            if (fault === 'killed') {
                this.processes[this.backend++].kill('SIGKILL');
                fail();
            } else {
                answer.pipe(response.writeHead(answer.statusCode, answer.headers));
            }
        });
        request.pipe(upstream.on('error', fail));
    }
}
