// One record: a line that opens to its key, value and headers.
import { html, Session, useContext, useState } from '../lib.js';
import { call, path } from '../api.js';
import { bytes, command, time, visible } from '../format.js';
import { CopyCommand } from '../forms.js';
import { Problem } from '../ui.js';

const MOST_INDENTED = 200000;

const brief = (part, absent) => html`<code class=${part ? '' : 'quiet'}>${part ? (part.base64 ? 'base64 ' : '') + visible(part.text.slice(0, 200)) : absent}</code>`;

export function Record({ topic, record }) {
  const [open, setOpen] = useState(false);
  return html`
    <details onToggle=${({ target }) => setOpen(target.open)}>
      <summary>
        <span title="Partition and offset"><small>p${record.partition}</small> ${record.offset}</span>
        <small>${time(record.timestamp)}</small>
        ${brief(record.key, 'no key')}${brief(record.value, 'tombstone')}
      </summary>
      ${open && html`<${Whole} topic=${topic} listed=${record} />`}
    </details>`;
}

function Whole({ topic, listed }) {
  const session = useContext(Session);
  const [{ record = listed, error }, setLoaded] = useState({});
  const place = { partition: listed.partition, from: listed.offset };
  const load = () => call('GET', path`topics/${topic}/records`, { ...place, limit: 1 })
    .then(({ records }) => setLoaded({ record: records.find(each => each.offset === listed.offset) }), error => setLoaded({ error }));
  const parts = [['Key', record.key], ['Value', record.value], ...record.headers.map(header => [`Header ${visible(header.name)}`, header.value])];
  return html`
    <div class="stack">
      ${parts.map(([label, part]) => html`
        <p><small>${label}, ${part ? bytes(part.size) : 'none'}${part?.base64 && ', as Base64'}${part?.cut && ', only its beginning'}</small></p>
        ${part && html`<pre>${indented(part.text) ?? visible(part.text)}</pre>`}`)}
      ${record.headerCount > record.headers.length && html`<small>Only ${record.headers.length} of ${record.headerCount} headers are shown.</small>`}
      <${Problem} error=${error} />
      <div class="row">
        ${record === listed && parts.some(([, part]) => part?.cut) && html`<button onClick=${load}>Load all of it</button>`}
        <${CopyCommand} text=${() => command(session, 'consume', { topic, ...place, 'max-messages': 1 })} />
      </div>
    </div>`;
}

/** JSON with line breaks and colours, or null. It is laid out token by token: parsing would round large numbers and drop repeated names. */
function indented(text) {
  try {
    if (text.length > MOST_INDENTED || typeof JSON.parse(text) !== 'object') return null;
  } catch {
    return null;
  }
  let depth = 0;
  const line = step => `\n${'  '.repeat(Math.min(20, (depth += step)))}`;
  return text.match(/"(?:\\.|[^"\\])*"|\{\}|\[\]|[{}[\],:]|[^\s{}[\],:]+/g).map((token, i, all) => {
    if (token === '{' || token === '[') return token + line(1);
    if (token === '}' || token === ']') return line(-1) + token;
    if (token === ',') return token + line(0);
    if (token === ':') return ': ';
    if (all[i + 1] === ':') return html`<span class="json-name">${visible(token)}</span>`;
    return token.startsWith('"') ? visible(token) : html`<span class="json-literal">${token}</span>`;
  });
}
