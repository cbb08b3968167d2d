import { path, type Query, withQuery } from '../api/url';

export const meshPath = (dc: string, tab: string, query: Query = {}) => withQuery(path`${dc}/mesh/${tab}`, query);
