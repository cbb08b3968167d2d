import { ChevronsUpDown } from 'lucide-react';
import { useState } from 'react';
import { Dialog } from '../design/Dialog';
import { Loaded } from '../live/Loaded';
import { navigate } from '../routing/location';
import { paths } from '../routing/paths';
import { useText } from './messages';
import { Reachability } from './Reachability';
import { useDatacenters } from './useDatacenters';

/** Opens the same section in another datacenter. */
export function DatacenterPicker({ dc, section }: { dc: string; section: string }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);

  function choose(name: string) {
    setOpen(false);
    navigate(paths.section(name, section));
  }

  return (
    <>
      <button type="button" className="button" aria-haspopup="dialog" title={dc} onClick={() => setOpen(true)}>
        <span className="muted">{t.datacenter}</span>
        <span className="grow truncate">{dc}</span>
        <ChevronsUpDown />
      </button>
      {isOpen && (
        <Dialog isLight title={t.switch} onClose={() => setOpen(false)}>
          <Choices onChoose={choose} />
        </Dialog>
      )}
    </>
  );
}

function Choices({ onChoose }: { onChoose: (name: string) => void }) {
  return (
    <div className="stack tight">
      <Loaded live={useDatacenters()}>
        {(names) =>
          names.map((name) => (
            <button key={name} type="button" className="button" onClick={() => onChoose(name)}>
              {name}
              <span className="grow" />
              <Reachability dc={name} />
            </button>
          ))
        }
      </Loaded>
    </div>
  );
}
