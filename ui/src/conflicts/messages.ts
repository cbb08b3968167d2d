import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    changed: 'Nothing was saved, because someone else has changed this meanwhile. Compare the versions above.',
    deleted: 'Nothing was saved, because someone else has deleted this meanwhile.',
    exists: 'Nothing was saved, because this exists already. Choose another name, or edit the existing one.',
    existing: 'What exists already',
    theirChange: 'What they changed',
    yourChange: 'What replacing their version changes',
    accept: 'Replace their version with mine',
  },
  {
    changed: '未保存：其他人在此期间进行了更改。请比较上方的版本。',
    deleted: '未保存：其他人在此期间已将其删除。',
    exists: '未保存：该对象已存在。请另选名称，或编辑现有对象。',
    existing: '已存在的内容',
    theirChange: '对方的更改',
    yourChange: '替换对方版本将带来的更改',
    accept: '用我的版本替换对方的版本',
  },
);
