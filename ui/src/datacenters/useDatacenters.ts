import { useLive } from '../live/useLive';

export const useDatacenters = () => useLive<string[]>('/v1/catalog/datacenters', {}, 15);
