// Colours every program and deployment of specs/ and holds the colours against what the words are.
const fs = require('fs');
const path = require('path');
const assert = require('assert');
const oniguruma = require('vscode-oniguruma');
const { Registry, parseRawGrammar, INITIAL } = require('vscode-textmate');

const here = path.join(__dirname, '..');
const repository = path.join(here, '..', '..');
const grammars = {
  'source.mommie': 'mommie.tmLanguage.json',
  'source.mommie-deployment': 'mommie-deployment.tmLanguage.json',
};

function files(folder, ending) {
  return fs
    .readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const at = path.join(folder, entry.name);
      return entry.isDirectory() ? files(at, ending) : entry.name.endsWith(ending) ? [at] : [];
    });
}

/** The words that the lexer reserves, from its source. */
function keywords() {
  const tokens = path.join(repository, 'fsharp/Mommie.Core/Syntax/Parsing/Lexing/Tokens.fs');
  const found = /let keywords: string\[\] =\s*\("([^"]*)"\)/.exec(fs.readFileSync(tokens, 'utf8'));
  return new Set(found[1].replace(/\\/g, ' ').split(/\s+/));
}

async function main() {
  const wasm = fs.readFileSync(require.resolve('vscode-oniguruma/release/onig.wasm')).buffer;
  await oniguruma.loadWASM(wasm);
  const registry = new Registry({
    onigLib: Promise.resolve({
      createOnigScanner: (patterns) => new oniguruma.OnigScanner(patterns),
      createOnigString: (text) => new oniguruma.OnigString(text),
    }),
    loadGrammar: async (scope) => {
      const file = path.join(here, 'syntaxes', grammars[scope]);
      return parseRawGrammar(fs.readFileSync(file, 'utf8'), file);
    },
  });
  const reserved = keywords();
  const contextual = new Set(['DEPTH', 'FREE', 'EXCEPT', 'EVERY', 'REACHABLE', 'STABLE', 'RESTART', 'AMNESIA', 'RESTARTS', 'DUPLICATES', 'SCENARIO', 'START', 'EXPECT', 'CONCAT', 'SLICE', 'TAIL', 'GET', 'SUM', 'DIGEST', 'WEIGHT', 'CLOSURE', 'SORT', 'GREATEST', 'LEAST', 'MATCH', 'EXTENDS', 'FROM', 'BY', 'TO', 'RELAY', 'GOSSIP', 'IMPORT', 'MODULE', 'MODELS', 'OVERRIDE', 'DEADLINE', 'PASSED', 'LOSSES', 'OLD', 'RESTARTING', 'LINEARIZABLE', 'UNKNOWN', 'REFUSED', 'LINK', 'UNORDERED', 'PER', 'VERIFIER', 'REPEATS', 'UNFIRED', 'VACUOUS', 'UNCHECKED', 'UNSEARCHED', 'BLOCKED', 'CAPTURED', 'VIOLATED']);
  let words = 0;

  async function colour(scope, ending) {
    const grammar = await registry.loadGrammar(scope);
    const all = files(path.join(repository, 'specs'), ending);
    assert(all.length > 10, `few ${ending} files were found`);
    for (const file of all) {
      let state = INITIAL;
      fs.readFileSync(file, 'utf8')
        .split('\n')
        .forEach((line, i) => {
          const { tokens, ruleStack } = grammar.tokenizeLine(line, state);
          state = ruleStack;
          for (const token of tokens) {
            const text = line.slice(token.startIndex, token.endIndex);
            const scopes = token.scopes.slice(1).join(' ');
            const where = `${path.relative(repository, file)}(${i + 1},${token.startIndex + 1}): '${text}' is '${scopes}'`;
            // Every character but blanks has a colour.
            assert(text.trim() === '' || scopes !== '', where);
            if (/comment|string|section/.test(scopes)) continue;
            if (reserved.has(text)) assert(/keyword|support|constant\.language/.test(scopes), where);
            else if (ending === '.mommie' && /^[A-Za-z_][A-Za-z0-9_']*$/.test(text) && text !== '_')
              assert(/entity|variable|support\.type/.test(scopes) || contextual.has(text), where);
            words++;
          }
        });
      assert(state.depth === 1, `${file}: a comment does not end`);
    }
    console.log(`${all.length} ${ending} files`);
  }

  await colour('source.mommie', '.mommie');
  await colour('source.mommie-deployment', '.deploy');

  // An unreserved word is a keyword in its place, and a name elsewhere.
  const program = await registry.loadGrammar('source.mommie');
  const scopeOf = (line, word) =>
    program.tokenizeLine(line, INITIAL).tokens.find((t) => line.slice(t.startIndex, t.endIndex) === word).scopes.at(-1);
  for (const [line, keywords] of [
    ['MODULE Broadcast', 'MODULE'],
    ['IMPORT "a.mommie" EXCEPT x, MODELS;', 'IMPORT EXCEPT MODELS'],
    ['OVERRIDE STABLE DEADLINE lease;', 'OVERRIDE STABLE DEADLINE'],
    ['PASSED(p.a) || OUTLASTS(p.a, q.b)', 'PASSED OUTLASTS'],
    ['OLD(p.n) <= p.n', 'OLD'],
    ['LOSSES AT MOST 1;', 'LOSSES'],
    ['LINK Item;', 'LINK'],
    ['LINK Item UNORDERED;', 'UNORDERED'],
    ['LINK AT MOST 3 PER VERIFIER;', 'PER'],
    ['LINK AT MOST 3 PER VERIFIER;', 'VERIFIER'],
    ['WHERE ready REPEATS @@{', 'REPEATS'],
  ])
    for (const word of keywords.split(' ')) {
      assert.match(scopeOf(line, word), /^(keyword|support)/, `${word} in ${line}`);
      assert.match(scopeOf(`${word} <- 1;`, word), /^variable/, `${word} as a name`);
    }
  const deployment = await registry.loadGrammar('source.mommie-deployment');
  assert.match(deployment.tokenizeLine('[Clocks]', INITIAL).tokens[0].scopes.at(-1), /section/);

  // Snippets and the manifest name files and languages that are there.
  for (const part of ['snippets/mommie.json', 'snippets/mommie-deployment.json', 'language-configuration.json'])
    JSON.parse(fs.readFileSync(path.join(here, part), 'utf8'));
  const { findTool } = require('../tool');
  assert.strictEqual(findTool('no-such-tool-anywhere', undefined), undefined);
  assert.strictEqual(findTool(process.execPath, undefined), process.execPath);
  assert.strictEqual(findTool(path.basename(process.execPath), undefined, { PATH: path.dirname(process.execPath) }), process.execPath);
  console.log(`${words} words have the colours that they should`);
}

main().catch((failure) => {
  console.error(failure.message || failure);
  process.exitCode = 1;
});
