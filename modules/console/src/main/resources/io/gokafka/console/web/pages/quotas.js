// The quotas of users, client ids and addresses.
import { html, useState } from '../lib.js';
import { call } from '../api.js';
import { count, size, sizeInput, visible } from '../format.js';
import { Change, Field } from '../forms.js';
import { List } from '../table.js';
import { Title } from '../ui.js';

const BYTES = 'Bytes a second on each broker, such as 10MiB. Empty is no limit.';

const CLIENT_LIMITS = [
  ['producer_byte_rate', 'Produce', BYTES],
  ['consumer_byte_rate', 'Consume', BYTES],
  ['request_percentage', 'Request percentage', '1 allows 100 requests a second on each broker. Empty is no limit.'],
];
const ADDRESS_LIMITS = [['connection_creation_rate', 'Connections', 'New connections a second to the Kafka ports of each broker.']];

const limit = (name, format) => ({ limits }) => (limits[name] ? `${format(Number(limits[name]))}/s` : '–');

const alter = ({ user, clientId, ip }, limits) =>
  call('PATCH', 'quotas', { user, clientId, ip, limits: Object.fromEntries(Object.entries(limits).map(([name, value]) => [name, value || null])) });

const Limits = ({ ofAddress, limits = {} }) => (ofAddress ? ADDRESS_LIMITS : CLIENT_LIMITS).map(([name, label, hint]) => html`
  <${Field} key=${name} label=${label} name=${name} hint=${hint} defaultValue=${hint === BYTES ? sizeInput(limits[name]) : limits[name]} />`);

export const Quotas = () => html`
  <${Title} text="Quotas"><${Add} /><//>
  <${List} label="Quotas" from="quotas" search="Find a quota" inAddress empty="There is no quota, so no client is slowed down." columns=${[
    ['For', quota => visible(quota.name)],
    ['Produce', limit('producer_byte_rate', size), 'right'],
    ['Consume', limit('consumer_byte_rate', size), 'right'],
    ['Requests', limit('request_percentage', percent => count(100 * percent)), 'right'],
    ['Connections', limit('connection_creation_rate', count), 'right'],
    ['', Actions, 'wide'],
  ]} />`;

function Add() {
  const [ofAddress, setOfAddress] = useState(false);
  const add = ({ kind, user, clientId, ip, ...limits }) =>
    alter({ user, clientId, ip }, Object.fromEntries(Object.entries(limits).filter(([, value]) => value))).then(() => 'Set the quota.');
  return html`
    <${Change} label="Add quota" submit="Add" primary action=${add} onClose=${() => setOfAddress(false)}>
      <${Field} label="For" name="kind" options=${{ client: 'A user, a client id, or both', ip: 'An IP address' }}
        onInput=${({ target }) => setOfAddress(target.value === 'ip')} />
      ${ofAddress ? html`<${Field} key="ip" label="IP address" name="ip" required hint="* is each address that has no quota of its own." />` : html`
        <${Field} key="user" label="User" name="user" hint="* is each user that has no quota of its own." />
        <${Field} key="client" label="Client id" name="clientId" hint="* is each client id that has no quota of its own." />`}
      <${Limits} ofAddress=${ofAddress} />
    <//>`;
}

const Actions = quota => html`
  <div class="row">
    <${Change} label="Change" title="Change the quota of ${visible(quota.name)}" submit="Save" action=${limits => alter(quota, limits).then(() => 'Changed the quota.')}>
      <${Limits} ofAddress=${!!quota.ip} limits=${quota.limits} />
    <//>
    <${Change} label="Remove" title="Remove the quota of ${visible(quota.name)}" danger
      action=${() => alter(quota, Object.fromEntries(Object.keys(quota.limits).map(name => [name, null]))).then(() => 'Removed the quota.')}>
      <p>A default quota applies instead, if there is one.</p>
    <//>
  </div>`;
