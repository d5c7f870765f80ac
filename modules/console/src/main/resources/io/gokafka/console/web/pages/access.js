// Users and rules.
import { html, useState } from '../lib.js';
import { call, path } from '../api.js';
import { visible } from '../format.js';
import { Change, Field } from '../forms.js';
import { List } from '../table.js';
import { Badge, Section, Title } from '../ui.js';

const OPERATIONS = {
  topic: ['read', 'write', 'create', 'delete', 'alter', 'describe', 'describe-configs', 'alter-configs', 'all'],
  group: ['read', 'delete', 'describe', 'describe-configs', 'alter-configs', 'all'],
  'transactional-id': ['write', 'describe', 'all'],
  cluster: ['describe', 'create', 'alter', 'describe-configs', 'alter-configs', 'idempotent-write', 'all'],
};

const asOptions = words => Object.fromEntries(words.map(word => [word, word]));
const pattern = rule => visible(rule.name) + (rule.prefixed ? '*' : '');
const Password = () => html`<${Field} label="Password" name="password" type="password" autocomplete="new-password" required />`;

export const Access = () => html`
  <${Title} text="Users and rights" />
  <${Section} title="Users" action=${html`<${CreateUser} />`}>
    <${List} label="Users" from="users" search="Find a user" empty="No user has a password." columns=${[
      ['User', user => html`${visible(user.name)} ${user.superUser && html`<${Badge}>super user<//>`}`],
      ['Mechanisms', user => user.mechanisms.join(', '), 'wide'],
      ['', UserActions, 'wide'],
    ]} />
  <//>
  <${Section} title="Rules" action=${html`<${AddRule} />`}>
    <${List} label="Rules" from="acls" id=${JSON.stringify} search="Find a rule" empty="There is no rule, so only super users may do anything." columns=${[
      ['User', rule => visible(rule.user)],
      ['Rule', rule => html`<${Badge} kind=${rule.deny ? 'bad' : ''}>${rule.deny ? 'deny' : 'allow'}<//>`],
      ['Operation', rule => rule.operation],
      ['Resource', rule => rule.resource],
      ['Name', pattern],
      ['From', rule => (rule.host === '*' ? 'anywhere' : rule.host)],
      ['', RemoveRule],
    ]} />
  <//>`;

const CreateUser = () => html`
  <${Change} label="Create user" submit="Create" primary action=${fields => call('POST', 'users', fields).then(() => `Created user ${fields.name}.`)}>
    <${Field} label="Name" name="name" required />
    <${Password} />
  <//>`;

const UserActions = ({ name }) => html`
  <div class="row">
    <${Change} label="Change password" title="Change password of ${name}"
      action=${fields => call('PATCH', path`users/${name}`, fields).then(() => `Changed the password of ${name}.`)}>
      <${Password} /><p>The user's sessions end.</p>
    <//>
    <${Change} label="Delete" title="Delete user ${name}" danger action=${() => call('DELETE', path`users/${name}`).then(() => `Deleted user ${name}.`)}>
      <p>The user's sessions end. Its rules stay.</p>
    <//>
  </div>`;

const RemoveRule = rule => html`
  <div class="row">
    <${Change} label="Remove" title="Remove the rule" danger action=${() => call('DELETE', 'acls', rule).then(() => 'Removed the rule.')}>
      <p>${rule.deny ? 'Deny' : 'Allow'} ${visible(rule.user)} ${rule.operation} on ${rule.resource} ${pattern(rule)}</p>
    <//>
  </div>`;

function AddRule() {
  const [resource, setResource] = useState('topic');
  const add = async ({ name = '', ...rest }) => {
    const prefixed = /.\*$/.test(name);
    await call('POST', 'acls', { ...rest, prefixed, name: prefixed ? name.slice(0, -1) : name });
    return 'Added the rule.';
  };
  return html`
    <${Change} label="Add rule" submit="Add" primary action=${add}>
      <${Field} label="User" name="user" required hint="* is every user. Group:NAME is a group of the identity provider." />
      <${Field} label="Rule" name="deny" options=${{ false: 'allow', true: 'deny' }} />
      <${Field} label="Resource" name="resource" options=${asOptions(Object.keys(OPERATIONS))} value=${resource} onInput=${({ target }) => setResource(target.value)} />
      ${resource !== 'cluster' && html`<${Field} label="Name" name="name" required hint="orders* is all that begin so, and * is all." />`}
      <${Field} key=${resource} label="Operation" name="operation" options=${asOptions(OPERATIONS[resource])} />
      <${Field} label="From" name="host" hint="An IP address, or a range such as 10.0.0.0/8. Empty is anywhere." />
    <//>`;
}
