openapi: 3.1.0
info:
  title: Confab HTTP API
  version: '1'
  description: |
    Reads and changes the configuration of a Confab cluster through one of its nodes. The manual is `docs/reference/routes.md`.

    - Values are texts, as they are stored: sealed ones are ciphertext, and no candidate of a rollout takes their place.
    - An unknown parameter or member of a request is refused. In a request, a member that is null counts as missing unless said otherwise.
    - Later releases may add members to answers, and problem types. Ignore what you do not know.
    - Each `GET` also answers `HEAD`.
servers: [{url: 'https://{node}', variables: {node: {default: 'localhost:7602', description: The address given to httpApi.}}}]
security: [{bearer: []}]

paths:
  /v1/caller:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getCaller
      summary: Who the token is, and its grants. Needs no right, and takes a JWT also before grants are enforced.
      responses:
        '200':
          description: OK
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Caller'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/head:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getHead
      summary: How far this node is.
      description: 'With the header `Prefer: sync`, the node catches up first if it can within half a second, and then answers with `Preference-Applied: sync`.'
      parameters: [{name: sync, in: query, schema: {type: boolean}, description: Catch up with the leader first; without one the answer is no-quorum.},
                   {name: history, in: query, schema: {type: boolean}, description: Wait until this node has fetched the history.},
                   {name: at, in: query, schema: {$ref: '#/components/schemas/Position'}, description: 'Answer with this position and its revision, or with other-epoch.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Head'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/status:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getStatus
      summary: All nodes and their problems. Needs READ on everything.
      parameters: [{name: wait, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: 'For nodes not heard yet; default 1s, at most 1m.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/status/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getNamespaceStatus
      summary: The nodes and clients that have this layer, and whose own namespace the caller may read, with what they reject, hide or need a restart for.
      parameters: [{$ref: '#/components/parameters/namespaceName'}, {$ref: '#/components/parameters/layer'},
                   {name: wait, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: 'For nodes not heard yet; default 1s, at most 1m.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/NamespaceStatus'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/setup:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getSetup
      summary: What each node and client lacks for production. Needs READ on everything.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Setup'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/adoption:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getAdoption
      summary: Which nodes have applied some revisions, such as the setBy of a write.
      parameters: [{name: revision, in: query, required: true, schema: {type: array, items: {$ref: '#/components/schemas/Revision'}, minItems: 1, maxItems: 50}},
                   {name: wait, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: 'For pending nodes; default 1s, at most 10s.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Adoption'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/client-reports:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: reportClient
      summary: Takes what a client has applied, rejects, reads and hides. Needs READ on all its layers.
      description: Only for Confab's own client, in an internal format of at most 128 KiB. The node keeps it in memory.
      requestBody: {required: true, content: {application/octet-stream: {}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/ReportTaken'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sealing:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getSealing
      summary: The sealed prefixes under which the caller may read, with their public keys.
      parameters: [{name: pending, in: query, schema: {type: boolean}, description: Adds the members pending and partial.},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: OK
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Sealing'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/keys/{namespace}/{key}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/key'}, {$ref: '#/components/parameters/keyName'},
                 {$ref: '#/components/parameters/atLeast'},
                 {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getKey
      summary: One value.
      parameters: [{name: format, in: query, schema: {const: text}, description: The value alone. A sealed one is then the problem sealed.},
                   {$ref: '#/components/parameters/wait'}, {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The key.
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Key'}}, text/plain: {schema: {type: string}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putKey
      summary: Sets a value. Under a sealed prefix the node seals plaintext with the public key.
      parameters: [{name: expiresAfter, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: Then the earlier value comes back.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      requestBody: {description: 'The value, in the charset of its Content-Type, else in UTF-8.', content: {text/plain: {schema: {type: string}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
    delete:
      operationId: removeKey
      summary: Removes a key.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/lists/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/listName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getList
      summary: The keys and values of a list, in the order of their indexes.
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/StoredList'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putList
      summary: Replaces a list.
      description: A transaction or a rollout does that if it also removes the key NAME[..]. A rollback of that key rolls the list back.
      parameters: [{name: expiresAfter, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: Then the earlier list comes back.},
                   {name: effectiveAt, in: query, schema: {type: string, format: date-time}, description: Schedules it.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewList'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
    delete:
      operationId: removeList
      summary: Removes a list.
      parameters: [{name: effectiveAt, in: query, schema: {type: string, format: date-time}, description: Schedules it.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/renumberings/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/listName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: renumberList
      summary: Closes the gaps of a list. Sealed items cannot be moved.
      parameters: [{name: without, in: query, schema: {type: integer, minimum: 0}, description: Removes the item of that index first.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/transactions:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: commitTransaction
      summary: Changes keys of several namespaces as one commit, if the conditions hold.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Transaction'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/namespaces:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listNamespaces
      summary: The namespaces that the caller may read, sorted.
      parameters: [{name: in, in: query, schema: {type: string}, description: Only this namespace and those below it.},
                   {name: contents, in: query, schema: {type: boolean}, description: 'With values and rules, in pages of about 4 MiB.'},
                   {name: after, in: query, schema: {type: string}, description: The next of the previous page.}, {$ref: '#/components/parameters/pageBytes'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Namespaces'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: patchNamespaces
      summary: Changes values and rules of several namespaces as one commit, beyond the limits of a transaction.
      description: If-Match covers every namespace that is named, also one without changes, and its rules if it has that member.
      parameters: [{name: setByAll, in: query, schema: {type: boolean}, description: Lets setBy cover all keys of the namespaces with the member values.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Patch'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/namespaces/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getNamespace
      summary: All values of a namespace. Not found if it has never had a key.
      parameters: [{$ref: '#/components/parameters/format'}, {$ref: '#/components/parameters/wait'}, {$ref: '#/components/parameters/IfMatch'},
                   {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The values; with format=json an object of them alone, nested at the dots of their keys.
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
          content:
            application/json: {schema: {anyOf: [{$ref: '#/components/schemas/Namespace'}, {type: object, title: With format=json}]}}
            application/yaml: {schema: {type: string}}
            text/plain: {schema: {type: string}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: replaceNamespace
      summary: Sets these values and removes all others.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
    patch:
      operationId: mergeNamespace
      summary: Sets these values and keeps the others, except that a list is replaced whole.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/layers/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getLayers
      summary: What an application sees of a namespace, its parents and global, or of a list of layers. Needs READ on each layer that is added or has keys.
      parameters: [{$ref: '#/components/parameters/format'}, {$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/without'}, {$ref: '#/components/parameters/wait'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The values; with format=json an object of them alone, nested at the dots of their keys.
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
          content:
            application/json: {schema: {anyOf: [{$ref: '#/components/schemas/LayeredValues'}, {type: object, title: With format=json}]}}
            application/yaml: {schema: {type: string}}
            text/plain: {schema: {type: string}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/excerpts/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getExcerpt
      summary: For Confab's own client, its layers at one revision, in a binary form. Needs READ on each layer, also on an empty one.
      description: |
        Has the layers, orders, schemas, expiries and seals that changed after `after`; all of them without it, or if it is of another cluster or epoch.
        If `Accept` names `application/vnd.confab.changed-keys`, the answer may be of that type, and then has only the changed keys of each.
        A node that no leader confirms answers 503, except without `after`. `masked` is refused. Other programs use `/v1/layers`.
      parameters: [{name: after, in: query, schema: {$ref: '#/components/schemas/Position'}, description: The position of what the client has.},
                   {name: Confab-Rollouts, in: header, schema: {type: string}, example: none orders-1 application=orders,
                    description: 'Asks for the rollouts in the layers. The tag of those that the client has, its name, and its labels.'},
                   {$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/wait'}]
      responses:
        '200':
          description: The parts that changed; none if the wait is over.
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'},
            Confab-Rollouts: {schema: {type: string}, description: The tag of the client's rollouts. Absent if the node offers none.},
            Confab-As-Of: {schema: {type: string, pattern: '^-?[0-9]+$'},
              description: 'When the answer was last known to be complete, in milliseconds after the request arrived; often negative. Absent if unknown.'}}
          content:
            application/vnd.confab.excerpt: {schema: {type: string, format: binary}}
            application/vnd.confab.changed-keys: {schema: {type: string, format: binary}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/origins/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getOrigins
      summary: For each key of the layers, which layers have it and which one counts.
      parameters: [{name: key, in: query, schema: {type: string}, description: Only this key and its other spellings.},
                   {$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/without'}, {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Origins'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/changes/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getChanges
      summary: The commits of a namespace after a position, each once and in order.
      description: |
        The complete state takes their place without `after`, if that is of another cluster or epoch, or if the node has forgotten them.
        A wait also ends, without events, when `Confab-Connection` changes.
      parameters: [{name: after, in: query, schema: {$ref: '#/components/schemas/Position'}, description: The position of the previous answer.},
                   {name: key, in: query, schema: {type: string}, description: Only this key.},
                   {name: prefix, in: query, schema: {type: string}, description: Only keys that begin with this.}, {$ref: '#/components/parameters/pageBytes'},
                   {$ref: '#/components/parameters/wait'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Changes'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/history:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getAudit
      summary: The commits of all namespaces, newest first, with the changes that the caller may read.
      parameters: [{name: in, in: query, schema: {type: string},
                    description: 'Only the commits that change this namespace or one below it, and those that name no namespace. Each comes whole.'},
                   {name: since, in: query, schema: {$ref: '#/components/schemas/Revision'}, description: Only commits after this one.},
                   {$ref: '#/components/parameters/last'}, {$ref: '#/components/parameters/upTo'}, {$ref: '#/components/parameters/pageBytes'},
                   {$ref: '#/components/parameters/IfMatch'},
                   {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Audit'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/history/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getHistory
      summary: The commits of a namespace, newest first.
      parameters: [{name: key, in: query, schema: {type: string}, description: Only those of this key.},
                   {$ref: '#/components/parameters/last'}, {$ref: '#/components/parameters/upTo'}, {$ref: '#/components/parameters/pageBytes'},
                   {$ref: '#/components/parameters/IfMatch'},
                   {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/History'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/differences/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getDifference
      summary: Compares two moments of a namespace, or two namespaces. Takes either from or with.
      parameters: [{name: from, in: query, schema: {$ref: '#/components/schemas/Moment'}},
                   {name: to, in: query, schema: {$ref: '#/components/schemas/Moment'}, description: Only with from; default now.},
                   {name: with, in: query, schema: {type: string}, description: Another namespace.},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Difference'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollbacks/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: rollBack
      summary: Writes the values of an earlier moment as a new commit.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/withRollouts'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Rollback'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/schedule-history:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getScheduleHistory
      summary: The commits that made or ended scheduled changes, newest first, with the keys that the caller may read.
      parameters: [{name: of, in: query, schema: {type: string}, description: Only this namespace.},
                   {name: key, in: query, schema: {type: string}, description: Only this key.},
                   {name: since, in: query, schema: {$ref: '#/components/schemas/Revision'}, description: Only commits after this one.},
                   {$ref: '#/components/parameters/last'}, {$ref: '#/components/parameters/upTo'}, {$ref: '#/components/parameters/pageBytes'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/ScheduleHistory'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/shared-commits/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getSharedCommits
      summary: The commits since a moment that also changed other namespaces.
      parameters: [{name: since, in: query, required: true, schema: {$ref: '#/components/schemas/Moment'}},
                   {name: key, in: query, schema: {type: string}, description: Only the commits that changed this key.}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/SharedCommits'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/reverts/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: revert
      summary: Undoes one commit in all its namespaces.
      description: Its keys and lists get their values and places from before it, even if they were changed since. Schemas and expiries do not come back.
      parameters: [{name: revision, in: query, required: true, schema: {$ref: '#/components/schemas/Moment'}, description: It must have changed this namespace.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/withRollouts'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/labels/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listLabels
      summary: The names that revisions of a namespace were given.
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Labels'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setLabel
      summary: Names a revision.
      parameters: [{name: revision, in: query, schema: {$ref: '#/components/schemas/Revision'}, description: Default the present one.},
                   {name: move, in: query, schema: {type: boolean}, description: Allows a label that exists.},
                   {$ref: '#/components/parameters/label'}, {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
    delete:
      operationId: removeLabel
      summary: Removes a label.
      parameters: [{$ref: '#/components/parameters/label'}, {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/schemas/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getSchema
      summary: The rules of a namespace, and the values that break them.
      parameters: [{$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Schema'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: replaceSchema
      summary: Sets these rules and removes all others. Needs SCHEMA.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'},
                   {$ref: '#/components/parameters/dryRun'}, {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RuleChanges'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
    patch:
      operationId: mergeSchema
      summary: Sets or removes these rules and keeps the others. Needs SCHEMA.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'},
                   {$ref: '#/components/parameters/dryRun'}, {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RuleChanges'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/descriptions/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    put:
      operationId: describeKey
      summary: Sets or removes the description of a key, and keeps the rest of its rule. Needs SCHEMA.
      description: Refused if it would change which values are valid, abort a rollout, or overwrite the mark of `import --keep-types`.
      parameters: [{name: key, in: query, required: true, schema: {type: string}, description: 'A key, or the name of a list.'},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'},
                   {$ref: '#/components/parameters/dryRun'}, {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewDescription'}}}}
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/pending:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listPending
      summary: The temporary values and scheduled changes all of whose namespaces the caller may read.
      parameters: [{name: details, in: query, schema: {type: boolean}, description: 'Adds the details of scheduled changes, and the readable part of those that also change other namespaces.'},
                   {name: after, in: query, schema: {type: string}, description: The next of the previous page. The order holds only within a page.}, {$ref: '#/components/parameters/pageBytes'},
                   {$ref: '#/components/parameters/IfMatch'}, {$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/PendingList'}}},
          headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/pending/{pending}:
    parameters: [{$ref: '#/components/parameters/pending'}, {$ref: '#/components/parameters/pendingName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    delete:
      operationId: cancelPending
      summary: Cancels a scheduled change, or the expiry of a temporary value.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/proposals/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getProposal
      summary: A proposal for that prefix, with its state and whether the caller may approve it. Also a closed one, while the history has it.
      description: Needs READ on the prefix's proposals. With masked, reveal of the proposal's own key shows all its values.
      parameters: [{$ref: '#/components/parameters/namespaceName'}, {name: id, in: query, required: true, schema: {type: string}, description: The 16 hex digits of its key.}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Proposal'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: propose
      summary: Checks a proposal for that prefix, and stores it for seven days. Needs WRITE on the prefix's proposals.
      parameters: [{$ref: '#/components/parameters/namespaceName'}, {name: id, in: query, required: true, schema: {type: string}, description: The 16 hex digits of its key.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewProposal'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: closeProposal
      summary: Withdraws or rejects a proposal, or takes an approved one off the list. Needs WRITE on the prefix's proposals, and refuses as.
      parameters: [{$ref: '#/components/parameters/namespaceName'}, {name: id, in: query, required: true, schema: {type: string}, description: The 16 hex digits of its key.},
                   {name: revision, in: query, required: true, schema: {$ref: '#/components/schemas/Revision'}, description: In which it was stored.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/approvals/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: approveProposal
      summary: Writes a proposal for that prefix at most once, and then removes it. If it is not written, it stays open.
      description: >-
        A caller with WRITE on its namespaces and its proposals writes with their own rights. They may give a reason and a timing, and force if the proposal asks for none.
        Anybody else needs READ on its namespaces and SCHEMA on their proposals, and must not be the proposer; the node then writes the stored values and timing with its certificate.
        It refuses as. A dry run has the refusals that the proposal's codes overrule as findings.
        With If-Match it fails if a schema or rollout has changed since, or with force any value. Other writes matter only if they make the proposal stale.
      parameters: [{$ref: '#/components/parameters/namespaceName'},
                   {name: id, in: query, required: true, schema: {type: string}, description: The 16 hex digits of its key.},
                   {name: revision, in: query, required: true, schema: {$ref: '#/components/schemas/Revision'}, description: In which it was stored.},
                   {name: mode, in: query, schema: {type: string, enum: [now, temporary, scheduled, rollout]}, description: Replaces the whole timing of the proposal.},
                   {name: duration, in: query, schema: {type: string}, description: For temporary.}, {name: at, in: query, schema: {type: string}, description: For scheduled.},
                   {name: steps, in: query, schema: {type: string}, description: 'For rollout, with commas.'}, {name: observe, in: query, schema: {type: string}, description: For rollout.},
                   {name: audience, in: query, schema: {type: string, enum: [nodes, requests]}, description: For rollout.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Approved'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollouts:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listRollouts
      summary: The open and the last ended rollouts that have a namespace which the caller may read.
      parameters: [{name: after, in: query, schema: {type: string}, description: The next of the previous page. The order holds only within a page.}, {$ref: '#/components/parameters/pageBytes'},
                   {name: open, in: query, schema: {type: boolean}, description: Only running and paused ones.},
                   {name: digests, in: query, schema: {type: boolean}, description: Adds to the last page what aborted ones tried.}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Rollouts'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: startRollout
      summary: Gives new values to more and more nodes or requests, and then to all.
      parameters: [{name: fromPlan, in: query, schema: {type: boolean}, description: Lets a later plan abort it.},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}, {$ref: '#/components/parameters/dryRun'},
                   {$ref: '#/components/parameters/IfMatch'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStart'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStarted'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollouts/{id}:
    parameters: [{$ref: '#/components/parameters/id'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getRollout
      summary: One rollout; a wait lasts until it has ended. Needs READ on all its namespaces.
      parameters: [{$ref: '#/components/parameters/wait'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Rollout'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollouts/{id}/differences:
    parameters: [{$ref: '#/components/parameters/id'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getRolloutDifferences
      summary: The stable values against the candidates, in the namespaces that the caller may read. After the end they come from the history.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/RolloutDifferences'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollouts/{id}/evidence:
    parameters: [{$ref: '#/components/parameters/id'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getEvidence
      summary: Asks the nodes that have the candidates how they are.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Evidence'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rollouts/{id}/actions/{action}:
    parameters: [{$ref: '#/components/parameters/id'}, {$ref: '#/components/parameters/action'}, {$ref: '#/components/parameters/atLeast'},
                 {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: controlRollout
      summary: Steers a rollout. Needs WRITE on all its namespaces.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'}, {$ref: '#/components/parameters/as'}]
      responses: {'200': {$ref: '#/components/responses/Written'}, default: {$ref: '#/components/responses/Problem'}}
  /v1/sealing/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    put:
      operationId: seal
      summary: Seals a prefix for good, or rotates its key. Needs ADMIN.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SealKey'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/SealOutcome'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/reseals/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: reseal
      summary: Encrypts the plaintext under a sealed prefix, and lists the values on old keys.
      parameters: [{$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Resealed'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/access:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getAccess
      summary: The mode, the caller's grants, and those of the namespaces that it administers.
      parameters: [{name: principal, in: query, schema: {type: string}, description: 'Only those of this principal. For another than the caller, needs ADMIN somewhere or READ on everything.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Access'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setAccessMode
      summary: Sets whether grants are enforced. Needs ADMIN on everything.
      parameters: [{name: mode, in: query, required: true, schema: {$ref: '#/components/schemas/AccessMode'}},
                   {name: force, in: query, schema: {type: boolean},
                    description: "Enforces although a node's certificate is an authority, or a node lacks tls.voters."},
                   {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/grants:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: explainGrants
      summary: What a principal may do in a namespace, also by grants above it. Needs ADMIN there, or READ on everything.
      parameters: [{name: principal, in: query, required: true, schema: {type: string}},
                   {name: namespace, in: query, required: true, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Permission'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: grant
      summary: Gives a right in a namespace and all below it. Needs ADMIN there.
      parameters: [{name: principal, in: query, required: true, schema: {type: string}},
                   {name: namespace, in: query, required: true, schema: {type: string}},
                   {name: exact, in: query, schema: {type: boolean}, description: READ on this namespace alone.},
                   {name: right, in: query, required: true, schema: {$ref: '#/components/schemas/Right'}},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: revoke
      summary: Removes a grant, and says what remains. Needs ADMIN there.
      parameters: [{name: principal, in: query, required: true, schema: {type: string}},
                   {name: namespace, in: query, required: true, schema: {type: string}},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Revocation'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/token-files:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listTokenFiles
      summary: Asks all nodes for their token files within some prefixes. Needs READ on everything.
      parameters: [{name: in, in: query, schema: {type: array, items: {type: string}}, description: The prefixes.}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/TokenFiles'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/client-tokens:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listClientTokens
      summary: The client tokens of the namespaces that the caller administers; all for one who may read everything.
      parameters: [{name: in, in: query, schema: {type: string}, description: Only those in or below this namespace. Needs ADMIN there or READ on everything.},
                   {name: instances, in: query, schema: {type: boolean}, description: Also asks all nodes which clients use them.}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/ClientTokens'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/client-tokens/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: addClientToken
      summary: Makes a token that reads an application's layers, and grants those layers that the caller administers. Needs ADMIN.
      parameters: [{name: layer, in: query, schema: {type: array, items: {type: string}}, description: The layers that the application adds.},
                   {name: for, in: query, schema: {type: string}, description: 'When it expires, such as 90d.'},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/NewClientToken'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeClientToken
      summary: Revokes a client token. Needs ADMIN.
      parameters: [{name: id, in: query, required: true, schema: {type: string}},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/denials:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listDenials
      summary: What was denied in the namespaces that the caller administers.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Denials'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/searches:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: search
      summary: The keys and values that contain a text. Writes nothing.
      parameters: [{name: first, in: query, schema: {type: integer}, description: Leaves out all further matches.},
                   {name: after, in: query, schema: {type: string}},
                   {$ref: '#/components/parameters/pageBytes'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Search'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Matches'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/plans:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: plan
      summary: What would make the cluster equal to some files, with what stands against it. Writes nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PlanFiles'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Plan'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/emergency-steps:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: listEmergencySteps
      summary: What rollbacks and flag off took away, and no file has dropped since, and which secrets were replaced. Writes nothing, and cannot be masked.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/StepsQuestion'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/EmergencySteps'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/grants/advice:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: adviseOnGrant
      summary: Whether a grant could never match, or is the last ADMIN.
      parameters: [{name: principal, in: query, required: true, schema: {type: string}},
                   {name: namespace, in: query, required: true, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/GrantAdvice'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/quotas:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listQuotas
      summary: The quotas on the caller's namespaces, with their use.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Quotas'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/quotas/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    patch:
      operationId: setQuota
      summary: Changes bounds of a quota; a new one begins as the standard. Needs ADMIN above it.
      parameters: [{$ref: '#/components/parameters/namespaceName'},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/QuotaChange'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeQuota
      summary: Removes a quota. Needs ADMIN above it.
      parameters: [{$ref: '#/components/parameters/namespaceName'},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/limits:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: listLimits
      summary: The cluster's limits; their use needs READ on everything.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Limits'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setLimit
      summary: Changes a limit. Needs ADMIN on everything.
      parameters: [{name: limit, in: query, required: true, schema: {type: string}},
                   {name: max, in: query, required: true, schema: {type: integer, format: int64}},
                   {$ref: '#/components/parameters/force'}, {$ref: '#/components/parameters/because'},
                   {$ref: '#/components/parameters/as'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/rights:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: checkRight
      summary: Which grant the caller lacks for a right in some namespaces.
      parameters: [{name: namespace, in: query, required: true, schema: {$ref: '#/components/schemas/Texts'}},
                   {name: right, in: query, required: true, schema: {$ref: '#/components/schemas/Right'}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/MissingRight'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/tree:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getTree
      summary: The paths one segment below a path, 100 at a time.
      parameters: [{name: in, in: query, schema: {type: string}},
                   {name: after, in: query, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Tree'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/comparisons:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: compareTrees
      summary: What would change below one path if it had the values below another.
      parameters: [{name: from, in: query, required: true, schema: {type: string}},
                   {name: to, in: query, required: true, schema: {type: string}},
                   {name: start, in: query, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Comparisons'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/entries/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getEntries
      summary: The effective values with layer, author, time, rule and description, 50 at a time.
      parameters: [{$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/namespaceName'},
                   {name: filter, in: query, schema: {type: string}},
                   {name: after, in: query, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Entries'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/usage/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getUsage
      summary: Asks all nodes which applications read the keys of that page of entries.
      parameters: [{$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/namespaceName'},
                   {name: own, in: query, schema: {type: boolean}, description: 'All keys of the namespace itself, in place of a page.'},
                   {name: filter, in: query, schema: {type: string}},
                   {name: after, in: query, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Usage'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/layer-lists/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/namespaceName'},
                 {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getLayerLists
      summary: Asks all nodes which layers the applications at or below a namespace have.
      description: With an exact read, only the applications of the namespace itself count, and none is named.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/LayerLists'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/hidden-keys/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getHiddenKeys
      summary: Asks all nodes which keys of a namespace a higher layer or another source hides.
      parameters: [{$ref: '#/components/parameters/namespaceName'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/HiddenKeys'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/uptake/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getUptake
      summary: The findings of the namespace's status, as the console shows them.
      parameters: [{$ref: '#/components/parameters/namespaceName'}, {$ref: '#/components/parameters/layer'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Uptake'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/arrival:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getArrival
      summary: What became of some revisions in each node and client, as the console shows it.
      parameters: [{name: revision, in: query, required: true, schema: {type: array, items: {$ref: '#/components/schemas/Revision'}, minItems: 1, maxItems: 50}},
                   {name: namespace, in: query, schema: {$ref: '#/components/schemas/Texts'}, description: 'Lists only their pending restarts.'},
                   {name: wait, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: 'For pending nodes; default 1s, at most 10s.'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Uptake'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/flags/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getFlags
      summary: The feature flags of the layers with their rules, warnings and mistakes, up to 50 at a time.
      parameters: [{$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/namespaceName'},
                   {name: name, in: query, schema: {type: string}, description: 'Only this flag, in any spelling.'},
                   {name: rejections, in: query, schema: {type: boolean}, description: Ask all nodes and clients for rejectedBy.},
                   {name: after, in: query, schema: {type: string}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Flags'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/flag-switches/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: planFlagSwitch
      summary: What switching a boolean flag off or on would write, and what keeps it on; 409 if it cannot be switched.
      parameters: [{$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/namespaceName'},
                   {name: name, in: query, required: true, schema: {type: string}, description: In any spelling.},
                   {name: to, in: query, required: true, schema: {type: string, enum: ['off', 'on']}}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/FlagSwitch'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/flag-trials/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: tryFlags
      summary: What a subject gets from those flags, or from a draft of one. Writes nothing.
      parameters: [{$ref: '#/components/parameters/layer'}, {$ref: '#/components/parameters/namespaceName'},
                   {name: name, in: query, schema: {type: string}, description: 'Only this flag, in any spelling.'},
                   {name: after, in: query, schema: {type: string}}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/FlagTrial'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Flags'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/texts/{namespace}:
    parameters: [{$ref: '#/components/parameters/namespace'}, {$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: renderText
      summary: A namespace with some changes, as a text to edit. Writes nothing.
      parameters: [{$ref: '#/components/parameters/namespaceName'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Render'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Text'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/text-changes:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    post:
      operationId: compareTexts
      summary: The values in which two texts differ; refuses a changed mask. Writes nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TwoTexts'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/TextChanges'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}
  /v1/activity:
    parameters: [{$ref: '#/components/parameters/atLeast'}, {$ref: '#/components/parameters/timeout'},
                 {$ref: '#/components/parameters/masked'}, {$ref: '#/components/parameters/reveal'}, {$ref: '#/components/parameters/revealIn'}]
    get:
      operationId: getActivity
      summary: Waits until any namespace, rollout or grant may have changed for the caller.
      parameters: [{name: after, in: query, schema: {$ref: '#/components/schemas/Position'}},
                   {$ref: '#/components/parameters/wait'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Activity'}}},
          headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
        default: {$ref: '#/components/responses/Problem'}

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: A token from one of the node's token files or, only while grants are enforced, a JWT of one of its issuers.

  parameters:
    listName: {name: name, in: query, required: true, schema: {type: string}, description: 'The name of the list, such as hosts.'}
    namespace: {name: namespace, in: path, required: true, schema: {type: string}, description: Its slashes may be plain or escaped.}
    key: {name: key, in: path, required: true, schema: {type: string}, description: Its slashes must be escaped.}
    pending: {name: pending, in: path, required: true, schema: {type: string}, description: An id from the list.}
    namespaceName: {name: namespaceName, in: query, schema: {type: string}, description: 'The namespace, if the path has a dash in its place. No proxy changes this form.'}
    keyName: {name: keyName, in: query, schema: {type: string}, description: 'The key, if the path has a dash in its place. No proxy changes this form.'}
    pendingName: {name: pendingName, in: query, schema: {type: string}, description: 'The id, if the path has a dash in its place. No proxy changes this form.'}
    id: {name: id, in: path, required: true, schema: {type: string}}
    action: {name: action, in: path, required: true, schema: {enum: [pause, resume, advance, promote, abort]}}
    atLeast: {name: atLeast, in: query, schema: {$ref: '#/components/schemas/Position'}, description: 'Waits until this node is that far, to read what another has written.'}
    timeout: {name: timeout, in: query, schema: {$ref: '#/components/schemas/Duration'}, description: 'For all waits together, from the arrival of the request: a queue, atLeast, If-Match, a sync and the write; at most 1m. A write is not begun after it.'}
    wait:
      name: wait
      in: query
      schema: {$ref: '#/components/schemas/Duration'}
      description: A long poll of at most 5m. A read with an ETag waits for a change if it has If-None-Match, and otherwise until the thing exists.
    format: {name: format, in: query, schema: {enum: [properties, yaml, json]}, description: 'The values alone, as a configuration file.'}
    layer: {name: layer, in: query, schema: {$ref: '#/components/schemas/Texts'}, description: 'All layers, highest first, as in confab.layers. Default: the namespace, its parents and global.'}
    without: {name: without, in: query, schema: {$ref: '#/components/schemas/Texts'}, description: Lower layers to leave out.}
    last: {name: last, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 20}, description: How many commits at most.}
    upTo: {name: upTo, in: query, schema: {$ref: '#/components/schemas/Revision'}, description: 'The newest revision, such as the next of the previous page. A node that lacks it first tries to catch up, for at most 2s.'}
    pageBytes: {name: pageBytes, in: query, schema: {type: integer, minimum: 0}, description: 'Ends the page after about so many bytes, but never within an item.'}
    masked: {name: masked, in: query, schema: {type: boolean}, description: 'Answers with <hidden> for what looks like a secret and <sealed> for ciphertext, and searches in neither.'}
    reveal: {name: reveal, in: query, schema: {type: string}, description: A key that masked does not hide.}
    revealIn: {name: revealIn, in: query, schema: {type: string}, description: 'The namespace of that key, if the answer has several.'}
    label: {name: label, in: query, required: true, schema: {type: string}}
    force: {name: force, in: query, schema: {type: string}, example: 'plaintext,placeholder', description: 'Overrules the refusals with those codes, or with true all, and says so in the reason. The code stored-value sets the rules of a schema though present values break them.'}
    because: {name: because, in: query, schema: {type: string}, description: The reason for the history.}
    as: {name: as, in: query, schema: {type: string}, description: 'An author for the history, shown beside who the token is.'}
    withRollouts: {name: withRollouts, in: query, schema: {type: boolean}, description: Lets If-Match also fail if a rollout in one of the namespaces has started or ended since.}
    dryRun: {name: dryRun, in: query, schema: {type: boolean}, description: Shows what would happen and writes nothing. Needs only READ.}
    IfMatch:
      name: If-Match
      in: header
      schema: {type: string}
      description: For a read and for a key, its ETag or *. For other writes, an ETag or position after which their namespaces must not have changed; for PUT and PATCH of a namespace also *, if it must exist.
    IfNoneMatch:
      name: If-None-Match
      in: header
      schema: {type: string}
      description: For a read, the ETags that the client has. For the write of a key, * if it must not exist.

  headers:
    ETag: {required: true, schema: {type: string, pattern: '^"[\w-]{32}"$'}, description: A position in quotes; the same on every node.}
    Position: {required: true, schema: {$ref: '#/components/schemas/Position'}, description: How far the node was.}
    Connection:
      required: true
      schema: {enum: [joining, ready, degraded, isolated, closed]}
      description: Unless it is ready, the node may be missing changes.

  responses:
    NotModified: {description: 'The client has this, or something newer.', headers: {ETag: {$ref: '#/components/headers/ETag'},
            Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}}
    Written:
      description: The write was decided, or tried.
      headers: {Confab-Position: {$ref: '#/components/headers/Position'}, Confab-Connection: {$ref: '#/components/headers/Connection'}}
      content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Written'}, {$ref: '#/components/schemas/Tried'}], unevaluatedProperties: false}}}
    Problem:
      description: The request failed. Nothing was written, unless the type is outcome-unknown or internal.
      headers:
        WWW-Authenticate: {schema: {const: Bearer}, description: With status 401.}
        Retry-After: {schema: {type: integer}, description: With status 503.}
        Confab-Api-Level: {schema: {type: integer}, description: 'Always 2.'}
        Allow: {schema: {type: string}, description: With status 405.}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}

  schemas:
    Position: {type: string, pattern: '^[\w-]{32}$', description: 'A revision with its cluster and epoch, since revisions repeat after a restore. Opaque.'}
    Revision: {type: integer, format: int64, minimum: 0}
    Duration: {type: string, description: With its unit., examples: [500ms, 30s, PT5M]}
    Time: {type: string, format: date-time}
    Moment: {type: [string, integer], description: 'A revision, a time with its offset, or a label.'}
    Right: {enum: [READ, WRITE, SCHEMA, ADMIN]}
    AccessMode: {type: string, enum: ['OFF', OBSERVING, ENFORCING]}
    Sealed: {const: true, description: 'Present if values here are sealed, and may be ciphertext.'}
    Texts: {type: array, items: {type: string}}
    TextsByName: {type: object, additionalProperties: {type: string}}
    NewValue: {type: [string, number, boolean], description: A number or boolean counts as the text that it is written with.}
    NewValues: {type: object, additionalProperties: {type: [string, number, boolean, 'null']}, description: Null removes the entry.}

    Problem:
      description: RFC 9457.
      type: object
      required: [type, title, status, detail]
      additionalProperties: false
      properties:
        type:
          oneOf:
            - {const: 'urn:confab:problem:bad-request', description: '400, 408, 415, 501: correct the request.'}
            - {const: 'urn:confab:problem:invalid-token', description: '401: get another token.'}
            - {const: 'urn:confab:problem:denied', description: '403: a right is missing.'}
            - {const: 'urn:confab:problem:not-found', description: '404'}
            - {const: 'urn:confab:problem:method-not-allowed', description: '405'}
            - {const: 'urn:confab:problem:conflict', description: '409: a condition does not hold; read again.'}
            - {const: 'urn:confab:problem:refused', description: '409: the present state does not allow it.'}
            - {const: 'urn:confab:problem:rules-upgrade-required', description: '409: the cluster must be upgraded first.'}
            - {const: 'urn:confab:problem:sealed', description: '409: it would need a private key.'}
            - {const: 'urn:confab:problem:history-gone', description: '410: that revision is no longer kept.'}
            - {const: 'urn:confab:problem:precondition-failed', description: '412: If-Match or If-None-Match does not hold; read again.'}
            - {const: 'urn:confab:problem:other-epoch', description: '412: the position is of another cluster, or from before a restore.'}
            - {const: 'urn:confab:problem:too-large', description: '413, 414, 431: the limits are 16 MiB and up to 1,000,000 JSON values of body, 8 KiB of URL, 32 KiB of headers.'}
            - {const: 'urn:confab:problem:invalid-value', description: '422: a value breaks a rule.'}
            - {const: 'urn:confab:problem:breaking-write', description: '422: it would break a list, a flag, a secret, a rule or a pending change; correct it, or send force.'}
            - {const: 'urn:confab:problem:limit-exceeded', description: '422: a limit of the cluster, or an answer too large for the heap.'}
            - {const: 'urn:confab:problem:internal', description: '500: a bug; the log of the node has it.'}
            - {const: 'urn:confab:problem:no-quorum', description: '503: no leader answered, or the timeout ended; nothing was written, so it is safe to retry.'}
            - {const: 'urn:confab:problem:unavailable', description: '503: the node is starting, closing, busy or behind, or cannot verify tokens; retry, or ask another.'}
            - {const: 'urn:confab:problem:outcome-unknown', description: '504: only for a write, which may be committed, also later; retry only with a condition.'}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: For people.}
        principal: {type: string, description: 'Who was denied, unless it is for a rollout or for having no grant.'}
        right: {$ref: '#/components/schemas/Right'}
        namespace: {type: string, description: Of a denial or conflict.}
        key: {type: string, description: Of a conflict.}
        revision: {type: integer, description: At which the conflict was found.}
        actual: {type: integer, description: 'In a conflict, the version of the key or the last revision of the namespace. With limit, what the write needs.'}
        limit: {type: string, description: 'The limit of the cluster that a write exceeds, such as TRANSACTION_CHANGES. Absent for a quota.'}
        max: {type: integer, description: What that limit allows.}
        violations: {$ref: '#/components/schemas/Violations'}
        findings: {$ref: '#/components/schemas/Findings', description: What a breaking write would break.}
        count: {type: integer, description: How many violations there are; the list may be shorter.}
        oldestReadable: {$ref: '#/components/schemas/Revision'}
    Violations: {type: array, items: {type: object, additionalProperties: false, required: [namespace, key, rule, expected, found], properties: {
      namespace: {type: string}, key: {type: string}, rule: {type: string}, expected: {type: string}, found: {type: string}}}}

    Transaction:
      type: object
      required: [changes]
      additionalProperties: false
      properties:
        order: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'}, description: 'By namespace, all keys in their new order. Not with effectiveAt.'}
        changes:
          type: array
          description: Empty only with an order.
          items:
            type: object
            required: [namespace, key]
            additionalProperties: false
            properties: {namespace: {type: string}, key: {type: string}, value: {$ref: '#/components/schemas/NewValue'}, expiresAfter: {$ref: '#/components/schemas/Duration'}, remove: {type: boolean}}
            oneOf: [{required: [value]}, {required: [remove], properties: {remove: {const: true}}}]
        conditions:
          type: array
          items:
            type: object
            required: [namespace]
            unevaluatedProperties: false
            properties: {namespace: {type: string}}
            oneOf:
              - {required: [key, version], properties: {key: {type: string}, version: {type: integer, description: 0 if the key must not exist.}}}
              - {required: [unchangedSince], properties: {unchangedSince: {$ref: '#/components/schemas/Position'},
                  withRollouts: {type: boolean, description: 'Also fails if a rollout in the namespace has started or ended since, or its schema has changed. Counts as two more conditions.'}}}
        onlyIfChanged: {type: boolean, description: Makes no commit if all values are stored already.}
        effectiveAt: {$ref: '#/components/schemas/Time', description: Schedules the changes.}
    Import: {type: object, additionalProperties: false, required: [values], properties: {
      values: {type: object, description: The keys keep the order of these members., additionalProperties: {$ref: '#/components/schemas/NewValue'}}}}
    NewList: {description: Either items or records., type: object, additionalProperties: false, properties: {
      items: {type: array, items: {$ref: '#/components/schemas/NewValue'}},
      records: {type: array, items: {type: object, additionalProperties: {$ref: '#/components/schemas/NewValue'}}, description: 'For each item its keys, such as port or tls.url.'}}}
    StoredList: {type: object, additionalProperties: false, required: [namespace, name, values], properties: {
      namespace: {type: string}, name: {type: string}, sealed: {$ref: '#/components/schemas/Sealed'},
      values: {type: object, additionalProperties: {type: string}, description: Empty if there is no such list.}}}
    Findings: {type: array, items: {type: object, required: [code, message], properties: {
      code: {type: string, description: 'Such as broken-list; reference/checks.md lists them, and later releases may add more.'},
      message: {type: string, description: For people.}}}}
    Warnings: {type: array, items: {type: string}, description: 'What the writer should know, such as a gap in a list, with the command that mends it.'}
    Patch: {type: object, additionalProperties: false, properties: {
      namespaces: {type: object, additionalProperties: {$ref: '#/components/schemas/NamespacePatch'}}}}
    RuleChanges: {type: object, additionalProperties: false, required: [rules], properties: {
      rules: {$ref: '#/components/schemas/NewValues', description: By target.}}}
    NewDescription: {type: object, additionalProperties: false, required: [text], properties: {
      text: {type: string, description: 'Empty to remove it. Never encrypted or masked.'}}}
    ScheduleHistory: {type: object, additionalProperties: false, required: [commits], properties: {
      next: {$ref: '#/components/schemas/Revision', description: The upTo of the next page; this one may be empty though.},
      commits: {type: array, items: {allOf: [{$ref: '#/components/schemas/Commit'}], type: object, unevaluatedProperties: false, required: [schedules], properties: {
        schedules: {type: array, items: {type: object, additionalProperties: false, required: [id, event, due, author, reason, changes], properties: {
          id: {type: string}, event: {enum: [scheduled, applied, cancelled, dropped]}, due: {$ref: '#/components/schemas/Time'},
          author: {type: string, description: Who made the schedule.}, reason: {type: string, description: The one that its author gave.},
          changes: {type: array, items: {type: object, additionalProperties: false, required: [namespace, key], properties: {
            namespace: {type: string}, key: {type: string}, after: {type: string, description: Missing for a removal. A placeholder under a seal.}}}}}}}}}}}}
    SharedCommits: {type: object, additionalProperties: false, required: [commits], properties: {
      more: {type: boolean, description: Only the last 200 commits of the namespace were looked at.},
      commits: {type: array, items: {type: object, additionalProperties: false, required: [revision, namespaces, unreadable], properties: {
        revision: {$ref: '#/components/schemas/Revision'}, namespaces: {$ref: '#/components/schemas/Texts', description: The others that the caller may read.},
        unreadable: {type: integer, description: How many more there are.}}}}}}
    Rollback: {type: object, additionalProperties: false, required: [to], properties: {
      to: {$ref: '#/components/schemas/Moment'}, keys: {$ref: '#/components/schemas/Texts', description: Default all.},
      withRules: {type: boolean, description: 'Also the rules of the namespace, which needs SCHEMA.'}}}
    RolloutStart: {type: object, additionalProperties: false, required: [namespaces, steps], properties: {
      namespaces: {type: object, additionalProperties: {type: object, additionalProperties: false, properties: {values: {$ref: '#/components/schemas/NewValues'}}}},
      steps: {type: array, minItems: 1, items: {type: [string, integer]}, examples: [[1, 10%, 50%], [1, region=eu, region=us]]},
      observe: {$ref: '#/components/schemas/Duration', description: How long each step is observed.},
      paused: {type: boolean, description: Stays at its first step until told.},
      requests: {type: boolean, description: 'The steps are shares of requests, not of nodes.'},
      labels: {$ref: '#/components/schemas/TextsByName', description: Only nodes with these labels.}}}

    Written: {type: object, required: [outcome, revision, position, setBy, abortedRollouts, openRollouts], properties: {
      backedUp: {type: boolean, description: 'True if an automatic backup has this change of a grant, the mode or a seal.'},
      outcome: {enum: [committed, unchanged]}, revision: {$ref: '#/components/schemas/Revision'}, position: {$ref: '#/components/schemas/Position'},
      setBy: {type: array, items: {$ref: '#/components/schemas/Revision'}, description: 'The commits that set its keys, newest first, for /v1/adoption.'},
      abortedRollouts: {$ref: '#/components/schemas/Notices'}, openRollouts: {$ref: '#/components/schemas/Notices', description: Their candidates stay in use.},
      breaches: {$ref: '#/components/schemas/Violations', description: Of forced rules.}, warnings: {$ref: '#/components/schemas/Warnings'},
      findings: {$ref: '#/components/schemas/Findings', description: The warnings with their codes.}}}
    Tried: {description: The answer to a dry run., type: object, required: [accepted, revision, position, differences, abortedRollouts, openRollouts], properties: {
      endedTemporaryValues: {type: array, items: {$ref: '#/components/schemas/Expiry'}},
      accepted: {type: boolean}, revision: {$ref: '#/components/schemas/Revision'},
      position: {$ref: '#/components/schemas/Position', description: 'With this in If-Match, a write of namespaces does what was shown, or nothing.'},
      differences: {type: array, items: {$ref: '#/components/schemas/Difference'}}, refusal: {$ref: '#/components/schemas/Problem'},
      denial: {$ref: '#/components/schemas/Problem', description: The right that the write would lack.}, abortedRollouts: {$ref: '#/components/schemas/Notices'},
      openRollouts: {$ref: '#/components/schemas/Notices'}, breaches: {$ref: '#/components/schemas/Violations', description: Of forced rules.}, warnings: {$ref: '#/components/schemas/Warnings'},
      findings: {$ref: '#/components/schemas/Findings', description: The warnings with their codes.}}}
    NewProposal: {type: object, additionalProperties: false, required: [text], properties: {
      text: {type: string, description: 'JSON, as docs/internals/records.md describes it.'},
      conditions: {$ref: '#/components/schemas/Transaction/properties/conditions'}}}
    Proposal: {type: object, additionalProperties: false, required: [prefix, id, revision, author, reason, state], properties: {
      prefix: {type: string}, id: {type: string}, revision: {$ref: '#/components/schemas/Revision'},
      author: {type: string}, time: {$ref: '#/components/schemas/Time'}, reason: {type: string}, own: {type: boolean, description: The caller proposed it.},
      state: {enum: [open, overdue, stale, invalid, approved, cancelled, dropped, expired, rejected, withdrawn, closed]},
      obstacle: {type: string, description: 'Why it is overdue, stale or invalid.'},
      content: {$ref: '#/components/schemas/ProposedContent'},
      approveAs: {enum: [writer, approver], description: 'How the caller may approve it: with their own WRITE, or through the node.'},
      cannotApprove: {type: string, description: Why the caller may not.},
      approval: {type: object, additionalProperties: false, required: [author, revision], properties: {
        author: {type: string}, revision: {$ref: '#/components/schemas/Revision'}, due: {$ref: '#/components/schemas/Time'}, rollout: {type: string}, phase: {type: string}}},
      scheduleEnd: {$ref: '#/components/schemas/Commit', description: The commit that cancelled or dropped its schedule.},
      removal: {$ref: '#/components/schemas/Commit'}}}
    ProposedContent: {description: Missing if the text is malformed., type: object, additionalProperties: false, required: [namespaces, changes, orders, timing, force], properties: {
      namespaces: {$ref: '#/components/schemas/Texts'},
      changes: {type: array, items: {type: object, additionalProperties: false, required: [namespace, key], properties: {
        namespace: {type: string}, key: {type: string}, text: {type: string, description: Missing if the key is removed.}}}},
      orders: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'}},
      timing: {type: object, additionalProperties: false, required: [mode, duration, at, steps, observe, audience], properties: {
        mode: {type: string}, duration: {type: string}, at: {type: string}, steps: {type: string}, observe: {type: string}, audience: {type: string}}},
      force: {$ref: '#/components/schemas/Texts'},
      rollback: {description: 'The undo of that revision, or else a rollback to it.', type: object, additionalProperties: false, required: [undo, revision], properties: {
        undo: {type: boolean}, revision: {$ref: '#/components/schemas/Revision'}, key: {type: string}}}}}
    Approved: {anyOf: [{$ref: '#/components/schemas/Written'}, {$ref: '#/components/schemas/Tried'}, {$ref: '#/components/schemas/RolloutStarted'}]}
    RolloutStarted:
      type: object
      required: [plan]
      unevaluatedProperties: false
      properties: {plan: {$ref: '#/components/schemas/Texts', description: 'Which nodes get it when, for people.'}}
      oneOf:
        - {$ref: '#/components/schemas/Tried'}
        - required: [id, position, abortedRollouts, openRollouts]
          properties:
            findings: {$ref: '#/components/schemas/Findings', description: What the checks of its values warn of.}
            id: {type: string}
            position: {$ref: '#/components/schemas/Position'}
            abortedRollouts: {$ref: '#/components/schemas/Notices'}
            openRollouts: {$ref: '#/components/schemas/Notices'}
    Notices: {type: array, items: {$ref: '#/components/schemas/Notice', unevaluatedProperties: false}}
    Notice: {type: object, required: [id, namespaces, author, progress, audience], properties: {
      id: {type: string}, namespaces: {$ref: '#/components/schemas/Texts', description: Those that the caller may read.}, author: {type: string},
      progress: {type: string}, audience: {enum: [nodes, requests]}}}
    Difference: {description: 'In a dry run or rollout under a sealed prefix, after is empty.', type: object, additionalProperties: false,
      required: [namespace, from, to, changes], properties: {
      namespace: {type: string}, from: {type: string}, to: {type: string}, sealed: {$ref: '#/components/schemas/Sealed'},
      moves: {$ref: '#/components/schemas/Moves'}, expiries: {$ref: '#/components/schemas/Expiries'},
      changes: {type: array, items: {$ref: '#/components/schemas/Change', unevaluatedProperties: false}}}}
    Moves: {type: array, description: 'The new places of keys, in their new order.', items: {type: object, additionalProperties: false, required: [keys], properties: {
      keys: {$ref: '#/components/schemas/Texts'}, follows: {type: string, description: The key before them; missing if they come first.}}}}
    Expiries: {type: array, description: 'When temporary values end; missing for a permanent one.', items: {type: object, additionalProperties: false, required: [key], properties: {
      key: {type: string}, before: {$ref: '#/components/schemas/Time'}, after: {$ref: '#/components/schemas/Time'}}}}
    Change: {type: object, required: [key], properties: {
      key: {type: string}, before: {type: string, description: Missing if it is added.}, after: {type: string, description: Missing if it is removed.}}}
    VersionedChanges: {type: array, items: {allOf: [{$ref: '#/components/schemas/Change'}], type: object, required: [version], properties: {version: {type: integer}}, unevaluatedProperties: false}}
    Commit: {type: object, required: [revision, time, author, reason], properties: {
      revision: {$ref: '#/components/schemas/Revision'}, time: {$ref: '#/components/schemas/Time'}, author: {type: string}, reason: {type: string}}}

    Caller: {type: object, additionalProperties: false, required: [principals, grants], properties: {
      exactReads: {type: array, items: {$ref: '#/components/schemas/ExactRead'}},
      principals: {$ref: '#/components/schemas/Texts', description: 'Who it is, and then its groups.'},
      name: {type: string, description: From the issuer's name claim.},
      grants: {type: array, items: {$ref: '#/components/schemas/Grant'}}}}
    Head: {type: object, additionalProperties: false, required: [cluster, node, position, revision, valueBytesMax], properties: {
      cluster: {type: string}, node: {type: string}, position: {$ref: '#/components/schemas/Position'}, revision: {$ref: '#/components/schemas/Revision'},
      leader: {type: string}, valueBytesMax: {type: integer}, keepsOrder: {type: boolean, description: Whether the order of keys can be stored.},
      history: {type: boolean, description: 'Whether it has all of it, if asked.'}}}
    Sealing: {type: object, additionalProperties: false, required: [prefixes], properties: {
      prefixes: {type: array, items: {type: object, additionalProperties: false, required: [prefix, keyId, publicKey], properties: {
        prefix: {type: string}, keyId: {type: string}, publicKey: {type: string, description: The 32 bytes of an X25519 key in Base64.},
        pending: {type: object, additionalProperties: {type: integer}, description: 'By key id, how many values are scheduled, beneath a temporary value, or candidates.'},
        partial: {type: boolean, description: 'Present if the caller may not read all below the prefix, so that other values are not counted.'}}}}}}
    Key: {type: object, additionalProperties: false, required: [namespace, key, value, version, revision], properties: {
      namespace: {type: string}, key: {type: string}, value: {type: string}, version: {type: integer, description: For the conditions of a transaction.},
      revision: {$ref: '#/components/schemas/Revision'}, sealed: {$ref: '#/components/schemas/Sealed'}}}
    Namespace: {type: object, additionalProperties: false, required: [namespace, values], properties: {
      namespace: {type: string}, sealed: {$ref: '#/components/schemas/Sealed'}, values: {$ref: '#/components/schemas/TextsByName'},
      ordered: {$ref: '#/components/schemas/Ordered'}}}
    Ordered: {type: boolean, description: 'Present if the values are in the order of their file, and not sorted.'}
    Namespaces: {type: object, additionalProperties: false, required: [namespaces], properties: {
      next: {type: string, description: Present if there is another page.},
      namespaces: {type: array, items: {type: object, additionalProperties: false, required: [namespace, keys], properties: {
        namespace: {type: string}, keys: {type: integer}, sealed: {$ref: '#/components/schemas/Sealed'}, values: {$ref: '#/components/schemas/TextsByName'},
        ordered: {$ref: '#/components/schemas/Ordered'},
        rules: {$ref: '#/components/schemas/TextsByName'}}}}}}
    Layers: {type: object, required: [namespace, layers, sealedLayers], properties: {
      namespace: {type: string}, layers: {$ref: '#/components/schemas/Texts', description: The one that wins first.},
      sealedLayers: {$ref: '#/components/schemas/Texts'}}}
    LayeredValues: {allOf: [{$ref: '#/components/schemas/Layers'}], type: object, unevaluatedProperties: false, required: [values], properties: {
      values: {$ref: '#/components/schemas/TextsByName'}}}
    Origins: {allOf: [{$ref: '#/components/schemas/Layers'}], type: object, unevaluatedProperties: false, required: [keys], properties: {
      keys: {type: object, additionalProperties: {$ref: '#/components/schemas/Origin'}}}}
    Origin: {type: object, additionalProperties: false, required: [layers], properties: {
      from: {type: string, description: The layer that counts.}, usedSpelling: {type: string, description: 'The spelling that counts, if it is another.'},
      layers: {type: array, items: {type: object, additionalProperties: false, required: [layer, value, revision], properties: {
        layer: {type: string}, value: {type: string}, revision: {$ref: '#/components/schemas/Revision'}}}}}}
    Changes: {type: object, additionalProperties: false, required: [position, events], properties: {
      position: {$ref: '#/components/schemas/Position', description: The after of the next request.}, sealed: {$ref: '#/components/schemas/Sealed'},
      events: {type: array, items: {oneOf: [{$ref: '#/components/schemas/CommitEvent'}, {$ref: '#/components/schemas/StateEvent'}]}}}}
    CommitEvent: {allOf: [{$ref: '#/components/schemas/Commit'}], type: object, unevaluatedProperties: false, required: [kind, changes], properties: {
      kind: {const: commit}, changes: {$ref: '#/components/schemas/VersionedChanges'}}}
    StateEvent: {description: Replaces all that the client has., type: object, additionalProperties: false, required: [kind, revision, time, values], properties: {
      kind: {const: state}, revision: {$ref: '#/components/schemas/Revision'}, time: {$ref: '#/components/schemas/Time'},
      values: {$ref: '#/components/schemas/TextsByName'}}}
    History: {type: object, additionalProperties: false, required: [commits], properties: {
      sealed: {$ref: '#/components/schemas/Sealed'}, next: {$ref: '#/components/schemas/Revision', description: The upTo of the next page.},
      holes: {$ref: '#/components/schemas/Holes'}, begins: {$ref: '#/components/schemas/Beginning'},
      commits: {type: array, items: {allOf: [{$ref: '#/components/schemas/Commit'}], type: object, unevaluatedProperties: false, required: [node, changes], properties: {
        moves: {$ref: '#/components/schemas/Moves'}, expiries: {$ref: '#/components/schemas/Expiries'},
        droppedKeys: {$ref: '#/components/schemas/Texts', description: The keys of a scheduled change that this commit dropped; the reason says why.},
        brokenRules: {$ref: '#/components/schemas/Texts', description: The targets of the rules of this namespace that the dropped change broke.},
        rollbackTo: {$ref: '#/components/schemas/Revision', description: 'Of a rollback or an undo: the revision that it went back to.'},
        node: {type: string}, rolledBackBy: {$ref: '#/components/schemas/Revision'}, changes: {$ref: '#/components/schemas/VersionedChanges'}}}}}}
    Beginning: {type: object, description: 'On the last page: where the complete history begins. Above revision 1, older commits were dropped.',
      additionalProperties: false, required: [revision], properties: {revision: {$ref: '#/components/schemas/Revision'}, time: {$ref: '#/components/schemas/Time'}}}
    Holes: {type: array, description: 'Commits that the node lacks, although it has older ones.', items: {type: object, additionalProperties: false,
      required: [from, to], properties: {from: {$ref: '#/components/schemas/Revision'}, to: {$ref: '#/components/schemas/Revision'}}}}
    Audit: {type: object, additionalProperties: false, required: [commits], properties: {
      next: {$ref: '#/components/schemas/Revision', description: The upTo of the next page; this one may be empty though.},
      holes: {$ref: '#/components/schemas/Holes'}, begins: {$ref: '#/components/schemas/Beginning'},
      newestDropped: {$ref: '#/components/schemas/Revision', description: The newest commit within this page that a node without a disk has dropped because of history.commits.},
      commits: {type: array, items: {allOf: [{$ref: '#/components/schemas/Commit'}], type: object, unevaluatedProperties: false, required: [node, changes], properties: {
        cannotUndo: {type: boolean, description: 'It also changed namespaces that the caller may not read, or the values from before it are gone.'},
        movesByNamespace: {type: object, additionalProperties: {$ref: '#/components/schemas/Moves'}},
        node: {type: string},
        changes: {type: array, items: {allOf: [{$ref: '#/components/schemas/Change'}], type: object, unevaluatedProperties: false, required: [what, namespace], properties: {
          what: {type: string, description: 'Such as value, label, grant, rollout, limit, or dropped for a key of a dropped schedule.'}, namespace: {type: string}}}}}}}}}
    Labels: {type: object, additionalProperties: false, required: [namespace, labels], properties: {
      namespace: {type: string}, labels: {type: object, additionalProperties: {$ref: '#/components/schemas/Revision'}}}}
    Schema: {type: object, additionalProperties: false, required: [namespace, rules, breaches], properties: {
      namespace: {type: string}, rules: {$ref: '#/components/schemas/TextsByName', description: By target.}, breaches: {$ref: '#/components/schemas/Violations'}}}
    PendingList: {type: object, additionalProperties: false, required: [pending], properties: {
      next: {type: string},
      pending: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Expiry'}, {$ref: '#/components/schemas/Scheduled'}]}}}}
    Pending: {type: object, required: [id, due, revision, author, node, reason, namespaces], properties: {
      id: {type: string}, due: {$ref: '#/components/schemas/Time'}, revision: {$ref: '#/components/schemas/Revision'}, author: {type: string},
      node: {type: string}, reason: {type: string}, namespaces: {$ref: '#/components/schemas/Texts'}}}
    Expiry: {allOf: [{$ref: '#/components/schemas/Pending'}], type: object, unevaluatedProperties: false, required: [namespace, key], properties: {
      namespace: {type: string}, key: {type: string}, restores: {type: string, description: The value that comes back.},
      sealed: {$ref: '#/components/schemas/Sealed'}}}
    Scheduled: {allOf: [{$ref: '#/components/schemas/Pending'}], type: object, unevaluatedProperties: false, required: [changes], properties: {
      changes: {$ref: '#/components/schemas/Texts', description: For people.},
      details: {type: object, additionalProperties: false, required: [writes], properties: {
        partial: {type: boolean, description: It also changes namespaces that the caller may not read.},
        dropReason: {type: string, description: 'Why it will be dropped if nobody writes before. Only the next 200 pending changes are tried, without quotas and without partial ones.'},
        writes: {type: array, items: {type: object, additionalProperties: false, required: [namespace, key], properties: {
          namespace: {type: string}, key: {type: string}, value: {type: string, description: Missing if it is removed.}, expiresAfterMillis: {type: integer}}}}}}}}
    RolloutDifferences: {type: object, additionalProperties: false, required: [differences], properties: {
      differences: {type: array, items: {$ref: '#/components/schemas/Difference'}}}}
    Rollouts: {type: object, additionalProperties: false, required: [rollouts], properties: {
      next: {type: string},
      aborted: {type: array, items: {$ref: '#/components/schemas/AbortedCandidates'}},
      rollouts: {type: array, items: {$ref: '#/components/schemas/Rollout'}}}}
    Rollout: {allOf: [{$ref: '#/components/schemas/Notice'}], type: object, unevaluatedProperties: false,
      required: [phase, step, steps, labels, observationMillis, started, reason, revision, note, summary, differences, nodes, otherNodes], properties: {
      phase: {enum: [running, paused, promoted, aborted]}, step: {type: integer, description: From 1; 0 before the first.},
      steps: {$ref: '#/components/schemas/Texts'}, labels: {$ref: '#/components/schemas/TextsByName'}, observationMillis: {type: integer},
      started: {$ref: '#/components/schemas/Time'}, reason: {type: string}, revision: {$ref: '#/components/schemas/Revision'},
      note: {type: string, description: 'Why it came to this phase or step. Needs READ on all its namespaces and all below them; who reads only the namespaces gets a placeholder, others nothing.'}, summary: {type: string},
      differences: {type: array, items: {$ref: '#/components/schemas/Difference'}},
      nodes: {$ref: '#/components/schemas/Texts', description: Those that are to have the candidates.},
      fromPlan: {type: boolean},
      cutOffHolders: {$ref: '#/components/schemas/Texts', description: 'After an abort, the nodes that do not answer and may still have the candidates. Such clients are the silent ones of the evidence.'},
      otherNodes: {$ref: '#/components/schemas/TextsByName', description: Why each of the others is not. Empty unless the caller may read all its namespaces.}}}
    Evidence: {description: 'By holder. The name of a client ends with (client), and is its alias unless the caller may see it.',
      type: object, additionalProperties: false, required: [wellMillis, unwell, pending, silent], properties: {
      clients: {description: 'The clients that take part and that the caller may see; after the end, those that were unwell, that the note names, or that have not reported since an abort. Absent if there are none.',
        type: array, items: {type: object, additionalProperties: false, required: [alias, name, principal, holder, reason], properties: {
        alias: {type: string, description: Its name in the rollout's note.}, name: {type: string}, principal: {type: string},
        holder: {type: boolean}, reason: {type: string, description: 'Why it is unwell, pending or no holder; may be empty.'}}}},
      unseen: {$ref: '#/components/schemas/TextsByName', description: 'Those of wellMillis on which a bad value could go unnoticed, and those of pending that wait because of their requests or for evidence; and why. Absent if there are none.'},
      unreadKeys: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'},
        description: 'The keys that no holder is known to read, by namespace. Needs READ on that and all below it. Absent if there are none.'},
      wellMillis: {type: object, additionalProperties: {type: integer}}, unwell: {$ref: '#/components/schemas/TextsByName'},
      pending: {$ref: '#/components/schemas/Texts'}, silent: {$ref: '#/components/schemas/Texts'}}}
    Adoption: {description: Each node is in one of the first five., type: object, additionalProperties: false,
      required: [applied, rejecting, pending, silent, restarts], properties: {
      applied: {$ref: '#/components/schemas/Texts'}, rejecting: {$ref: '#/components/schemas/TextsByName', description: With the reason.},
      pending: {$ref: '#/components/schemas/Texts'}, silent: {$ref: '#/components/schemas/Texts'},
      vanished: {$ref: '#/components/schemas/Texts', description: 'They stopped answering within the last hour without leaving, and may read a changed layer.'},
      restarts: {$ref: '#/components/schemas/Restarts'},
      refusedClientsOf: {$ref: '#/components/schemas/Texts', description: The namespaces at or below the change whose clients were refused in the last 5 minutes.},
      restartsUnreported: {$ref: '#/components/schemas/Texts', description: The clients of the change that may have more pending restarts than the 50 in their reports.},
      clients: {description: Those whose layers the revisions touch; absent if there are none., type: object, additionalProperties: false,
        required: [applied, rejecting, pending, silent, restarts], properties: {
        applied: {$ref: '#/components/schemas/Texts'}, rejecting: {$ref: '#/components/schemas/TextsByName', description: With the reason.},
        pending: {$ref: '#/components/schemas/Texts', description: They have the revisions and still work on them.},
        silent: {$ref: '#/components/schemas/Texts', description: 'They have not reported them, and may be asleep or gone.'},
        restarts: {$ref: '#/components/schemas/Restarts'}}},
      overSealed: {type: array, items: {$ref: '#/components/schemas/Hidden'}, description: 'Plaintext keys that override a sealed value, each with the layer of that value.'},
      hiddenKeysUnknown: {$ref: '#/components/schemas/Texts', description: Always empty.},
      hiddenKeysUnreported: {$ref: '#/components/schemas/Texts', description: The clients with too many keys to report all that they hide.},
      hiddenKeys: {type: array, items: {$ref: '#/components/schemas/Hidden'}, description: Among the keys whose last change was one of the revisions.}}}
    Restarts: {type: array, items: {allOf: [{$ref: '#/components/schemas/Restart'}], type: object, unevaluatedProperties: false, required: [node], properties: {
      node: {type: string}}}}
    Uptake: {description: Its texts are for people and may change., type: object, additionalProperties: false, required: [notes, rows], properties: {
      notes: {type: array, items: {type: object, additionalProperties: false, required: [tone, text], properties: {
        tone: {$ref: '#/components/schemas/Tone'}, text: {type: string}}}},
      rows: {type: array, items: {type: object, additionalProperties: false, required: [application, key, tone, state, detail], properties: {
        application: {type: string, description: The name of a client ends with (client).}, key: {type: string, description: Empty for a whole revision.},
        tone: {$ref: '#/components/schemas/Tone'}, state: {type: string}, detail: {type: string}}}}}}
    NamespaceStatus: {type: object, additionalProperties: false, required: [namespace, revision, layers, instances, findings, notes], properties: {
      namespace: {type: string}, revision: {$ref: '#/components/schemas/Revision', description: Of the last change to one of the layers.},
      layers: {$ref: '#/components/schemas/Texts', description: Those that the caller may read.},
      instances: {type: array, items: {type: object, additionalProperties: false, required: [name, namespaces, state], properties: {
        name: {type: string, description: The name of a client ends with (client).}, namespaces: {$ref: '#/components/schemas/Texts'},
        state: {enum: [alive, silent]}, revision: {$ref: '#/components/schemas/Revision'}}}},
      findings: {type: array, items: {type: object, additionalProperties: false, required: [instance, key, verdict, detail], properties: {
        instance: {type: string}, key: {type: string}, detail: {type: string},
        verdict: {enum: [REJECTED, NEEDS_RESTART, MAY_NEED_RESTART, NOT_RELOADED, NO_EFFECT, HIDDEN, OVER_SEALED]}}}},
      notes: {type: array, items: {type: object, additionalProperties: false, required: [tone, text], properties: {
        tone: {$ref: '#/components/schemas/Tone'}, text: {type: string}}}}}}
    Tone: {enum: [good, info, warn, bad]}
    ReportTaken: {type: object, additionalProperties: false, required: [counter], properties: {counter: {type: integer}}}
    HiddenKeys: {type: object, additionalProperties: false, required: [hiddenKeys], properties: {
      overSealed: {type: array, items: {$ref: '#/components/schemas/Hidden'}, description: 'Plaintext keys that override a sealed value, each with the layer of that value.'},
      hiddenKeysUnknown: {$ref: '#/components/schemas/Texts', description: Always empty.},
      hiddenKeysUnreported: {$ref: '#/components/schemas/Texts', description: The clients with too many keys to report all that they hide.},
      hiddenKeys: {type: array, items: {$ref: '#/components/schemas/Hidden'}}}}
    Hidden: {description: Keys that one kind of source hides on the same nodes., type: object, additionalProperties: false,
      required: [namespace, cause, keys, nodes], properties: {
      namespace: {type: string}, nodes: {$ref: '#/components/schemas/Texts'},
      cause: {type: string, description: 'One of layer, key, variable, argument, system property, property source and override.'},
      keys: {$ref: '#/components/schemas/TextsByName', description: 'Each with the name of what hides it; empty if the caller may not see that name.'}}}
    Restart: {description: A key that takes effect only after a restart. Its bean ends with (possibly) if that is not certain. For a key without effect it is a reason that ends with (a restart does not help)., type: object, required: [namespace, key, bean], properties: {
      namespace: {type: string}, key: {type: string}, bean: {type: string}}}
    Setup: {type: object, additionalProperties: false,
      required: [tls, answered, outdated, silent, ownAuthority, severalAuthorities, noVoterNames, noBackups, failingBackups, runningExpressions], properties: {
      tls: {type: boolean, description: Whether the nodes use TLS among each other.},
      answered: {$ref: '#/components/schemas/Texts', description: 'The nodes that answered.'},
      outdated: {$ref: '#/components/schemas/Texts', description: Always empty.},
      silent: {$ref: '#/components/schemas/Texts', description: 'The running nodes that did not answer.'},
      ownAuthority: {$ref: '#/components/schemas/Texts', description: 'The nodes whose certificate is itself a trusted authority.'},
      severalAuthorities: {$ref: '#/components/schemas/Texts', description: 'The nodes that trust more than one authority.'},
      oldSharedCertificate: {$ref: '#/components/schemas/Texts', description: 'The nodes that trust a self-signed CN=confab that did not issue their certificate.'},
      processDurability: {$ref: '#/components/schemas/Texts', description: 'The nodes with durability=process, also followers.'},
      noVoterNames: {$ref: '#/components/schemas/Texts', description: 'The nodes without tls.voters.'},
      noBackups: {$ref: '#/components/schemas/Texts', description: 'The nodes without the option backups, also followers.'},
      failingBackups: {$ref: '#/components/schemas/Texts', description: 'The nodes that report a problem with backups.'},
      runningExpressions: {$ref: '#/components/schemas/Texts', description: 'The Spring applications that evaluate stored values as code. The name of a client ends with (client).'}}}
    Status: {type: object, additionalProperties: false, required: [revision, rules, access, protected, unprotected, voters, problems, notes, nodes], properties: {
      revision: {$ref: '#/components/schemas/Revision'}, leader: {type: string}, rules: {type: integer, description: The protocol version.},
      access: {enum: ['off', observing, enforcing]}, protected: {type: boolean, description: Whether nodes believe only the voters.},
      survives: {$ref: '#/components/schemas/Texts', description: 'The levels (region, zone, host) at which writes survive any single loss.'},
      fatalLosses: {$ref: '#/components/schemas/Texts', description: 'The places whose loss would stop writes, such as region=eu.'},
      placement: {type: string, description: The two lists above as a sentence.},
      unprotected: {$ref: '#/components/schemas/Texts'}, problem: {type: string, description: Of this node.}, voters: {$ref: '#/components/schemas/Texts'},
      problems: {$ref: '#/components/schemas/Texts', description: 'Of the cluster, the worst first; empty if all is well.'},
      problemCodes: {$ref: '#/components/schemas/Texts', description: 'The kind of each of the problems, such as no-leader.'},
      notes: {$ref: '#/components/schemas/Texts'},
      clients: {description: By their own reports; absent if there are none., type: array, items: {type: object, additionalProperties: false,
        required: [client, application, principal, layers, state, revision, heardMillisAgo, rejections, pendingRestarts], properties: {
        client: {type: string}, application: {type: string}, principal: {type: string}, layers: {$ref: '#/components/schemas/Texts'},
        state: {enum: [alive, silent]}, revision: {type: integer, description: Up to which its listeners and beans are done.}, heardMillisAgo: {type: integer},
        rejections: {$ref: '#/components/schemas/Texts'}, release: {type: string},
        pendingRestarts: {type: array, items: {$ref: '#/components/schemas/Restart', unevaluatedProperties: false}}}}},
      vanished: {$ref: '#/components/schemas/Texts', description: They stopped answering within the last hour without leaving.},
      nodes: {type: array, items: {type: object, additionalProperties: false, required: [node, role, state, address, labels], properties: {
        node: {type: string}, role: {enum: [leader, voter, follower]}, state: {type: string, description: 'Such as alive, left or silent.'},
        revision: {$ref: '#/components/schemas/Revision'}, behind: {type: integer, description: In revisions.}, heardMillisAgo: {type: integer},
        address: {type: string}, certificate: {type: string}, labels: {$ref: '#/components/schemas/TextsByName'}, problem: {type: string},
        pendingRestarts: {type: array, items: {$ref: '#/components/schemas/Restart', unevaluatedProperties: false}}, rejectedValueCount: {type: integer},
        rejectedValues: {type: array, items: {type: object, additionalProperties: false, required: [setting, key, revision, reason], properties: {
          setting: {type: string}, key: {type: string}, revision: {$ref: '#/components/schemas/Revision'}, author: {type: string}, reason: {type: string}}}}}}}}}
    Grant: {type: object, additionalProperties: false, required: [principal, namespace, right], properties: {
      principal: {type: string},
      namespace: {type: string},
      right: {$ref: '#/components/schemas/Right'}}}
    Access: {type: object, additionalProperties: false, required: [mode, grants], properties: {
      exactReads: {type: array, items: {$ref: '#/components/schemas/ExactRead'}},
      holder: {type: object, additionalProperties: false, required: [principal, voter, hasOtherGrants], description: Only with a principal., properties: {
        principal: {type: string},
        voter: {type: boolean},
        hasOtherGrants: {type: boolean, description: Whether it has grants that the caller may not see.}}},
      mode: {$ref: '#/components/schemas/AccessMode'},
      grants: {type: array, items: {$ref: '#/components/schemas/Grant'}}}}
    Permission: {type: object, additionalProperties: false, required: [principal, namespace, mode, voter, grants, groupGrants], properties: {
      principal: {type: string},
      namespace: {type: string},
      mode: {$ref: '#/components/schemas/AccessMode'},
      right: {$ref: '#/components/schemas/Right'},
      voter: {type: boolean},
      grants: {type: array, items: {$ref: '#/components/schemas/Grant'}},
      groupGrants: {type: array, items: {$ref: '#/components/schemas/Grant'}, description: 'They count if the token names the group.'}}}
    Revocation: {type: object, additionalProperties: false, required: [write, remaining, pending, rollouts, left], properties: {
      write: {$ref: '#/components/schemas/Written'},
      remaining: {type: array, items: {$ref: '#/components/schemas/Grant'}},
      pending: {type: array, items: {$ref: '#/components/schemas/Pending'}, description: 'These go on.'},
      rollouts: {$ref: '#/components/schemas/Texts', description: 'So do these.'},
      left: {$ref: '#/components/schemas/Permission'}}}
    NewClientToken: {type: object, additionalProperties: false, required: [write, id, token, granted, missing], properties: {
      write: {$ref: '#/components/schemas/Written'},
      id: {type: string},
      token: {type: string, description: No other answer has it.},
      expires: {type: string, format: date-time},
      granted: {type: array, items: {$ref: '#/components/schemas/ExactRead'}},
      missing: {type: array, items: {$ref: '#/components/schemas/ExactRead'}, description: 'The administrators of these layers must grant them.'}}}
    TokenFiles: {type: object, additionalProperties: false, required: [files, silent], properties: {
      files: {$ref: '#/components/schemas/Texts', description: 'Each with its token name and node; at most 100 of a node.'},
      silent: {$ref: '#/components/schemas/Texts', description: 'The nodes that did not answer, also stopped voters and vanished nodes.'}}}
    ClientTokens: {type: object, additionalProperties: false, required: [tokens], properties: {
      unchecked: {type: array, items: {type: string}, description: Why instances may be missing.},
      tokens: {type: array, items: {$ref: '#/components/schemas/ClientToken'}}}}
    ClientToken: {type: object, additionalProperties: false, required: [namespace, id, revision], properties: {
      namespace: {type: string},
      id: {type: string},
      maker: {type: string, description: The author of that commit. Absent once it has left the history.},
      added: {type: string, format: date-time},
      expires: {type: string, format: date-time},
      instances: {type: array, items: {type: string}, description: The clients whose last report came with it.},
      revision: {type: integer, format: int64, description: Of the commit that added it.}}}
    Denials: {type: object, additionalProperties: false, required: [denials], properties: {
      denials: {type: array, items: {$ref: '#/components/schemas/Denial'}}}}
    Denial: {type: object, additionalProperties: false, required: [principal, namespace, right, enforced, count, last, now], properties: {
      principal: {type: string},
      namespace: {type: string},
      right: {$ref: '#/components/schemas/Right'},
      enforced: {type: boolean},
      count: {type: integer, format: int64},
      last: {$ref: '#/components/schemas/Time'},
      now: {type: string, enum: [GRANTED, GROUP_GRANTED, MISSING, IMPOSSIBLE]}}}
    SealKey: {type: object, additionalProperties: false, required: [publicKey], properties: {
      publicKey: {type: string, description: 'The 32 bytes of an X25519 key in Base64.'}}}
    SealOutcome: {type: object, additionalProperties: false, required: [write, plaintext, onOldKeys, nodesLackingKey, olderNodes, silentNodes], properties: {
      write: {$ref: '#/components/schemas/Written'},
      plaintext: {type: integer, format: int64},
      onOldKeys: {type: integer, format: int64},
      nodesLackingKey: {$ref: '#/components/schemas/Texts'},
      nodesWithoutKey: {$ref: '#/components/schemas/Texts', description: The readers that have no private key for the prefix at all.},
      olderNodes: {$ref: '#/components/schemas/Texts', description: Always empty.},
      silentNodes: {$ref: '#/components/schemas/Texts'}}}
    Resealed: {type: object, additionalProperties: false, required: [keyId, rewritten, skipped, pending], properties: {
      keyId: {type: string},
      rewritten: {type: array, items: {$ref: '#/components/schemas/ResealedValue'}},
      skipped: {type: array, items: {$ref: '#/components/schemas/ResealedValue'}},
      pending: {type: array, items: {$ref: '#/components/schemas/ResealedValue'}},
      warning: {type: string}}}
    ResealedValue: {type: object, additionalProperties: false, required: [namespace, key], properties: {
      namespace: {type: string},
      key: {type: string},
      keyId: {type: string, description: 'Missing for plaintext.'},
      note: {type: string}}}
    Search: {type: object, additionalProperties: false, required: [text], properties: {
      text: {type: string, description: 'No pattern. Upper and lower case are alike.'},
      in: {type: string},
      onlyKeys: {type: boolean},
      onlyValues: {type: boolean}}}
    Matches: {type: object, additionalProperties: false, required: [matches, namespaces, unsearched], properties: {
      matches: {type: array, items: {$ref: '#/components/schemas/Match'}},
      namespaces: {type: integer, format: int64, description: 'How many were searched.'},
      unsearched: {type: integer, format: int64, description: 'How many values are ciphertext.'},
      matchingNamespaces: {$ref: '#/components/schemas/Texts', description: 'Up to 50 whose names have the text. Only on the first page, and without onlyKeys and onlyValues.'},
      matchingDescriptions: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Description'}, description: Likewise for descriptions.},
      next: {type: string, description: 'The after of the next page.'}}}
    Match: {type: object, additionalProperties: false, required: [namespace, key, value], properties: {
      namespace: {type: string},
      key: {type: string},
      value: {type: string},
      sealed: {$ref: '#/components/schemas/Sealed'}}}
    PlanFiles: {type: object, additionalProperties: false, properties: {
      values: {type: object, additionalProperties: {$ref: '#/components/schemas/TextsByName'}, description: 'All values of each namespace that has a file.'},
      rules: {type: object, additionalProperties: {$ref: '#/components/schemas/TextsByName'}},
      in: {type: string},
      prune: {type: boolean},
      force: {type: boolean, description: 'Also plan the values that a rollback, an undo or a flag off took away.'}}}
    Plan: {type: object, additionalProperties: false, required: [plan, leftAlone, schemasLeftAlone, abortedValues, warnings, refusals], properties: {
      plan: {$ref: '#/components/schemas/PlannedWrite'},
      reordered: {$ref: '#/components/schemas/TextsByName', description: 'By namespace, the first key that moves.'},
      leftAlone: {$ref: '#/components/schemas/Texts'},
      schemasLeftAlone: {$ref: '#/components/schemas/Texts'},
      leftOff: {$ref: '#/components/schemas/Texts', description: 'The flags that stay switched off, as namespace:key.'},
      leftRolledBack: {$ref: '#/components/schemas/Texts', description: 'The keys that stay as a rollback or an undo left them, as namespace:key.'},
      endsSteps: {$ref: '#/components/schemas/Texts', description: 'The keys for which the plan ends an emergency step, as namespace:key.'},
      abortedValues: {$ref: '#/components/schemas/Texts', description: 'Unless it is empty, write the plan only as a rollout.'},
      warnings: {$ref: '#/components/schemas/Texts'},
      refusals: {$ref: '#/components/schemas/Texts', description: 'Unless it is empty, do not write the plan.'}}}
    StepsQuestion: {type: object, additionalProperties: false, properties: {
      namespaces: {$ref: '#/components/schemas/Texts'},
      in: {type: string, description: 'Also all namespaces at or below that path; * for all.'}}}
    EmergencySteps: {type: object, additionalProperties: false, required: [namespaces], properties: {
      namespaces: {type: object, additionalProperties: {$ref: '#/components/schemas/OpenSteps'}, description: 'Without those that have none.'},
      rotations: {type: array, items: {$ref: '#/components/schemas/Rotation'}, description: 'In the sealed ones among the namespaces that were named.'}}}
    Rotation: {type: object, additionalProperties: false, required: [revision, time, author, replaced], description: 'A commit that wrote new secrets. A reseal is none.', properties: {
      revision: {type: integer, format: int64},
      time: {type: string, format: date-time},
      author: {type: string},
      replaced: {$ref: '#/components/schemas/Texts', description: 'For each earlier sealed text, the first 8 bytes of its SHA-256 in hex.'}}}
    OpenSteps: {type: object, additionalProperties: false, required: [steps], properties: {
      steps: {type: array, items: {$ref: '#/components/schemas/EmergencyStep'}, description: Newest first.},
      doubt: {type: string, description: 'Why there may be more.'}}}
    EmergencyStep: {type: object, additionalProperties: false, required: [flagOff, revision, taken], properties: {
      flagOff: {type: boolean},
      revision: {type: integer, format: int64},
      author: {type: string},
      taken: {type: array, items: {$ref: '#/components/schemas/TakenValue'}, description: 'For each key, the last value that may come from a file.'},
      earlier: {type: array, items: {$ref: '#/components/schemas/TakenValue'}, description: 'The other values that a rollback holds.'}}}
    TakenValue: {type: object, additionalProperties: false, required: [key, values], properties: {
      key: {type: string},
      values: {$ref: '#/components/schemas/TextsByName', description: 'That key or its list as it was; none if it did not exist.'},
      offText: {type: string, description: 'The text of a flag that is still off.'},
      digest: {type: string, description: 'In place of the values of an earlier one.'},
      writer: {type: object, additionalProperties: false, required: [revision, author, withReason, mayMix], description: 'The commit that wrote it, if that is known.', properties: {
        revision: {type: integer, format: int64},
        author: {type: string},
        withReason: {type: boolean},
        mayMix: {type: boolean, description: 'False if no file wrote it, or the last value from the same files is not held.'}}}}}
    PlannedWrite: {type: object, additionalProperties: false, required: [position, namespaces, rollouts, aborts, leftToRollouts, leftTemporary], properties: {
      position: {$ref: '#/components/schemas/Position', description: 'For If-Match.'},
      namespaces: {type: object, additionalProperties: {$ref: '#/components/schemas/NamespacePatch'}, description: 'For PATCH /v1/namespaces.'},
      rollouts: {$ref: '#/components/schemas/Texts', description: 'All that there were.'},
      aborts: {$ref: '#/components/schemas/Texts', description: 'The rollouts to abort first.'},
      leftToRollouts: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'}},
      leftTemporary: {$ref: '#/components/schemas/Texts'}}}
    NamespacePatch: {type: object, additionalProperties: false, properties: {
      order: {$ref: '#/components/schemas/Texts', description: 'All keys in their new order; none to remove it.'},
      endedSteps: {$ref: '#/components/schemas/Texts', description: 'The emergency steps that end, as a plan names them.'},
      values: {$ref: '#/components/schemas/NewValues'},
      rules: {$ref: '#/components/schemas/NewValues'}}}
    AbortedCandidates: {type: object, additionalProperties: false, required: [rollout, namespace, digests], properties: {
      rollout: {type: string},
      namespace: {type: string},
      digests: {$ref: '#/components/schemas/Texts'}}}
    GrantAdvice: {type: object, additionalProperties: false, properties: {
      mismatch: {type: string},
      tenantsBelow: {$ref: '#/components/schemas/Texts', description: The prefixes with a quota that a grant there also covers.},
      lastAdministrator: {type: string}}}
    ExactRead: {type: object, additionalProperties: false, required: [principal, namespace], properties: {
      principal: {type: string},
      namespace: {type: string}}}
    Quotas: {type: object, additionalProperties: false, required: [quotas, warnings], properties: {
      quotas: {type: array, items: {$ref: '#/components/schemas/Quota'}},
      notes: {$ref: '#/components/schemas/Texts', description: 'One for each of their bounds on bytes, daily-bytes or namespaces of which 80 % are used.'},
      warnings: {$ref: '#/components/schemas/Texts'}}}
    Quota: {type: object, additionalProperties: false, required: [prefix, max, used], properties: {
      prefix: {type: string},
      max: {type: object, additionalProperties: {type: integer, format: int64}},
      used: {type: object, additionalProperties: {type: integer, format: int64}}}}
    QuotaChange: {type: object, additionalProperties: false, properties: {
      max: {type: object, additionalProperties: {type: integer, format: int64}, description: 'By namespaces, bytes, pending, rollouts, labels, grants and daily-bytes.'}}}
    Limits: {type: object, additionalProperties: false, required: [limits], properties: {
      limits: {type: array, items: {$ref: '#/components/schemas/Limit'}}}}
    Limit: {type: object, additionalProperties: false, required: [limit, max, changeable], properties: {
      limit: {type: string},
      max: {type: integer, format: int64},
      used: {type: integer, format: int64},
      changeable: {type: boolean}}}
    MissingRight: {type: object, additionalProperties: false, properties: {
      missing: {type: string}}}
    Authorship: {type: object, additionalProperties: false, required: [revision], properties: {
      revision: {$ref: '#/components/schemas/Revision'},
      author: {type: string},
      time: {$ref: '#/components/schemas/Time'}}}
    Tree: {type: object, additionalProperties: false, required: [branches], properties: {
      branches: {type: array, items: {$ref: '#/components/schemas/Branch'}},
      next: {type: string}}}
    Branch: {type: object, additionalProperties: false, required: [path, keys, hasChildren], properties: {
      path: {type: string},
      keys: {type: integer, format: int64},
      hasChildren: {type: boolean},
      changed: {$ref: '#/components/schemas/Authorship'}}}
    Comparisons: {type: object, additionalProperties: false, required: [position, differences], properties: {
      position: {$ref: '#/components/schemas/Position'},
      differences: {type: array, items: {$ref: '#/components/schemas/Difference'}},
      lists: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'}, description: 'By namespace, the lists that differ.'},
      next: {type: string, description: 'The start of the next page.'}}}
    Entries: {type: object, additionalProperties: false, required: [position, keys, unreadableLayers, entries], properties: {
      position: {$ref: '#/components/schemas/Position'},
      keys: {type: integer, format: int64, description: 'Of the namespace itself.'},
      unreadableLayers: {$ref: '#/components/schemas/Texts'},
      sealedLayers: {$ref: '#/components/schemas/Texts'},
      describableLayers: {$ref: '#/components/schemas/Texts', description: Those on which the caller has SCHEMA.},
      entries: {type: array, items: {$ref: '#/components/schemas/Entry'}},
      descriptions: {type: array, items: {$ref: '#/components/schemas/Description'}, description: 'Of the entries and lists, each from the highest layer that has one.'},
      lists: {$ref: '#/components/schemas/Texts', description: The lists to which entries belong.},
      next: {type: string}}}
    Entry: {type: object, additionalProperties: false, required: [key, value, layer, overrides, changed], properties: {
      key: {type: string},
      value: {type: string},
      cut: {type: boolean, description: 'After 1000 characters.'},
      layer: {type: string},
      overrides: {$ref: '#/components/schemas/Texts'},
      changed: {$ref: '#/components/schemas/Authorship'},
      rule: {type: string},
      temporary: {type: boolean},
      scheduled: {$ref: '#/components/schemas/Time', description: 'When a scheduled change next overwrites the key or its list, in its layer or a higher one.'}}}
    Description: {type: object, additionalProperties: false, required: [key, layer, text], properties: {
      key: {type: string}, layer: {type: string}, text: {type: string}}}
    LayerLists: {type: object, additionalProperties: false, required: [lists, silent, older], properties: {
      lists: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/LayerList'}, description: 'One if the applications agree.'},
      silent: {type: integer, format: int64, description: 'How many nodes did not answer.'},
      older: {type: integer, format: int64, description: Always 0.}}}
    LayerList: {type: object, additionalProperties: false, required: [layers, unreadable, applications], properties: {
      layers: {$ref: '#/components/schemas/Texts', description: From the namespace downwards.},
      unreadable: {type: integer, format: int64, description: 'How many added layers are left out, because the caller may not read them.'},
      applications: {$ref: '#/components/schemas/Texts'}}}
    Usage: {type: object, additionalProperties: false, required: [keys, silent], properties: {
      keys: {type: array, items: {$ref: '#/components/schemas/KeyReaders'}},
      silent: {type: integer, format: int64, description: 'How many nodes did not answer.'}}}
    KeyReaders: {type: object, additionalProperties: false, required: [layer, key, applications], properties: {
      layer: {type: string},
      key: {type: string},
      applications: {$ref: '#/components/schemas/Texts'},
      onlyWatching: {$ref: '#/components/schemas/Texts', description: 'Those of them that watch its namespace, but have bound no bean to it. Their code may still read it.'}}}
    Flags: {type: object, additionalProperties: false, required: [layers, unreadableLayers, flags], properties: {
      layers: {$ref: '#/components/schemas/Texts', description: Those that were read.},
      unreadableLayers: {$ref: '#/components/schemas/Texts'},
      flags: {type: array, items: {$ref: '#/components/schemas/Flag'}},
      next: {type: string}}}
    Flag: {type: object, additionalProperties: false, required: [name, layer, check], properties: {
      name: {type: string},
      layer: {type: string},
      changed: {$ref: '#/components/schemas/Authorship', description: A draft has none.},
      temporary: {type: boolean},
      switched: {type: string, enum: ['ON', 'OFF'], description: For boolean rules. OFF if the first gives everybody false.},
      description: {$ref: '#/components/schemas/Description'},
      rejectedBy: {$ref: '#/components/schemas/Texts', description: The nodes and clients that report a rejection of these rules.},
      check: {$ref: '#/components/schemas/FlagCheck'}}}
    FlagSwitch: {type: object, additionalProperties: false, required: [position, write, obstacles, warnings], properties: {
      position: {$ref: '#/components/schemas/Position'},
      write: {type: object, additionalProperties: false, required: [key, version, text, removes, expectedWarnings], properties: {
        key: {type: string},
        version: {type: integer, format: int64, description: For the condition of the transaction.},
        text: {type: string},
        stored: {type: boolean, description: "The key's permanent value is that text already, or one that it only mends. Give it no expiry."},
        removes: {$ref: '#/components/schemas/Texts', description: Other spellings of the key.},
        expectedWarnings: {$ref: '#/components/schemas/Texts', description: Those that the switch itself causes.},
        remark: {type: string}}},
      obstacles: {$ref: '#/components/schemas/Texts', description: What keeps the flag on in spite of the write.},
      warnings: {$ref: '#/components/schemas/Texts'}}}
    FlagCheck: {type: object, additionalProperties: false, required: [state, lines, warnings, missingLists], properties: {
      state: {type: string, enum: [VALID, INVALID, OTHER, UNRESOLVED, HIDDEN, SEALED],
        description: 'OTHER is a text that is not meant as rules. UNRESOLVED rules have a list that is sealed, masked or too large.'},
      lines: {$ref: '#/components/schemas/Texts', description: 'One for each rule; the whole text if it cannot be parsed.'},
      warnings: {$ref: '#/components/schemas/Texts'},
      why: {type: string, description: Why it is not valid.},
      index: {type: integer, format: int64, description: 'Of the mistake in the text, in UTF-16 units from 0.'},
      missingLists: {$ref: '#/components/schemas/Texts'},
      result: {type: object, additionalProperties: false, required: [value, reason, rule], description: 'In a trial of valid rules.', properties: {
        value: {type: string},
        reason: {type: string, enum: [EVERYBODY, CONDITION, SHARE, OTHERWISE]},
        rule: {type: integer, format: int64, description: From 1.}}}}}
    FlagTrial: {type: object, additionalProperties: false, properties: {
      id: {type: string},
      labels: {type: object, additionalProperties: {$ref: '#/components/schemas/Texts'}},
      rules: {type: string, description: 'A draft, in place of the stored rules. Needs the parameter name.'}}}
    Render: {type: object, additionalProperties: false, required: [format], properties: {
      order: {$ref: '#/components/schemas/Texts', description: These keys come first.},
      format: {type: string, enum: [properties, yaml, json]},
      changes: {$ref: '#/components/schemas/NewValues'}}}
    Text: {type: object, additionalProperties: false, required: [position, revision, text], properties: {
      revision: {$ref: '#/components/schemas/Revision'},
      position: {$ref: '#/components/schemas/Position'},
      text: {type: string}}}
    TwoTexts: {type: object, additionalProperties: false, required: [format, before, after], properties: {
      format: {type: string, enum: [properties, yaml, json]},
      before: {type: string},
      after: {type: string}}}
    TextChanges: {type: object, additionalProperties: false, required: [changes], properties: {
      order: {$ref: '#/components/schemas/Texts', description: 'The keys of the second text, if some came or moved.'},
      moves: {type: boolean, description: Whether keys of the first text moved.},
      lists: {type: array, description: 'The lists that differ, each whole as in the second text.', items: {type: object, additionalProperties: false,
        required: [name, values], properties: {name: {type: string}, values: {type: object, additionalProperties: {type: string}}}}},
      changes: {type: object, additionalProperties: {type: [string, 'null']}}}}
    Activity: {type: object, additionalProperties: false, required: [position, changed], properties: {
      position: {$ref: '#/components/schemas/Position'},
      changed: {type: boolean}}}
