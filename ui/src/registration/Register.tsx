import { Plus } from 'lucide-react';
import { useId, useState } from 'react';
import { Interruption } from '../api/ApiError';
import { settings } from '../api/settings';
import { serversService } from '../catalog/instances';
import { useSummary } from '../catalog/summary';
import type { Service } from '../catalog/types';
import { TextField } from '../design/Fields';
import { isHost } from '../design/syntax';
import { toast } from '../design/Toasts';
import { navigate } from '../routing/location';
import { paths } from '../routing/paths';
import { ConfirmChange } from './ConfirmChange';
import { nameExternalNode, readNode, registerInstance } from './changes';
import { useText } from './messages';

const blank = { name: '', address: '', port: '', tags: '', node: '', token: '' };

export function Register({ dc }: { dc: string }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="button primary" onClick={() => setOpen(true)}>
        <Plus />
        {t.register}
      </button>
      {isOpen && <RegisterDialog dc={dc} onClose={() => setOpen(false)} />}
    </>
  );
}

function RegisterDialog({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const listId = useId();
  const [form, setForm] = useState(blank);
  const [CheckPort, setCheckPort] = useState(true);
  const field = (name: keyof typeof blank) => ({
    label: t[name],
    value: form[name],
    onChange: (value: string) => setForm({ ...form, [name]: value }),
  });
  const service = toService(form);
  const Node = form.node.trim() || nameExternalNode(service.Address);
  const nodes = useSummary(dc, { nodes: 50 }, form.node).data?.Nodes ?? [];
  const known = nodes.find(({ Name }) => Name === Node);
  const subject = { dc, node: { Node }, service, checks: [] };

  async function apply() {
    const node = await readNode(dc, Node);
    if (node?.Services?.some(({ ID }) => ID.toLowerCase() === service.ID.toLowerCase()))
      throw new Interruption(t.exists(t.instanceOn(service.ID, Node)));
    await registerInstance(
      { ...subject, node: node ?? { Node }, checks: node?.Checks ?? [] },
      { CheckPort, ServiceToken: form.token },
    );
    toast(t.registerDone(t.instanceOn(service.ID, Node)));
    navigate(paths.service(dc, service.Service));
  }

  return (
    <ConfirmChange
      subject={subject}
      command={buildCommand(service)}
      title={t.register}
      action={t.register}
      onConfirm={apply}
      onClose={onClose}
    >
      <TextField
        {...field('name')}
        required
        pattern=".*\S.*"
        fault={service.Service.toLowerCase() === serversService ? t.reservedName : undefined}
      />
      <TextField
        {...field('address')}
        required={!known}
        fault={service.Address && !isHost(service.Address) ? t.badAddress : undefined}
      />
      <TextField {...field('port')} required type="number" min={1} max={65535} />
      <TextField {...field('tags')} />
      <TextField {...field('node')} list={listId} hint={known?.HasAgent ? undefined : t.nodeHint} />
      <datalist id={listId}>
        {nodes.map(({ Name }) => (
          <option key={Name} value={Name} />
        ))}
      </datalist>
      {known?.HasAgent && (
        <label className="row">
          <input type="checkbox" checked={CheckPort} onChange={(event) => setCheckPort(event.target.checked)} />
          {t.checkPort}
        </label>
      )}
      {known?.HasAgent && settings.AclsEnabled && <TextField {...field('token')} type="password" hint={t.tokenHint} />}
    </ConfirmChange>
  );
}

const toService = ({ name, address, port, tags }: typeof blank): Service => ({
  ID: [name.trim(), address.trim(), port].filter(Boolean).join('-'),
  Service: name.trim(),
  Address: address.trim(),
  Port: Number(port),
  Tags: tags.split(/[\s,，]+/).filter(Boolean),
  Meta: null,
});

const buildCommand = ({ ID, Service, Address, Port, Tags }: Service) => [
  'services',
  'register',
  `-name=${Service}`,
  `-id=${ID}`,
  `-address=${Address}`,
  `-port=${Port}`,
  ...(Tags ?? []).map((tag) => `-tag=${tag}`),
];
