import { useText } from './messages';
import type { MeshEdge } from './useTopology';

const decisionTones = { allow: 'passing', deny: 'critical', conditional: 'accent', unknown: '' };

export function Decision({ action }: { action: MeshEdge['Action'] }) {
  return <span className={`badge ${decisionTones[action]}`}>{useText()[action]}</span>;
}
