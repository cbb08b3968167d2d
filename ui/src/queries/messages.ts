import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Prepared queries',
    none: 'No prepared queries. Create one with POST /v1/query.',
    finds: (service: string) => `finds ${service}`,
    template: 'Template',
    run: 'Run',
    definition: 'Definition',
    servedBy: 'Datacenter',
    instances: 'Instances',
  },
  {
    title: '预设查询',
    none: '没有预设查询。可通过 POST /v1/query 创建。',
    finds: (service) => `查找 ${service}`,
    template: '模板',
    run: '执行',
    definition: '定义',
    servedBy: '数据中心',
    instances: '实例',
  },
);
