import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Access token',
    secret: 'Secret ID',
    use: 'Use token',
    remember: 'Remember in this browser',
    forget: 'Forget the current token',
    explanation:
      'The token is sent with every request. Unless you choose to remember it, it is forgotten when you reload or close this tab.',
  },
  {
    title: '访问令牌',
    secret: '密钥 ID',
    use: '使用令牌',
    remember: '在此浏览器中记住',
    forget: '清除当前令牌',
    explanation: '每个请求都会携带此令牌。除非选择记住，否则刷新或关闭标签页后令牌即被清除。',
  },
);
