import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Encryption',
    keys: 'Gossip keyring',
    noKeys: 'Gossip is not encrypted. Give every agent the same “encrypt” key from “praetor keygen”.',
    installed: (count: number, all: number) => `Installed on ${count} of ${all}`,
    primary: (count: number) => `primary on ${count}`,
    certificates: 'TLS certificates',
    formatCertificateScope: (dc: string) => `This agent and the servers of ${dc}`,
    noCertificate: 'No certificate',
    validUntil: (date: string) => `Valid until ${date}`,
  },
  {
    title: '加密',
    keys: 'Gossip 密钥环',
    noKeys: 'Gossip 未加密。请用“praetor keygen”生成密钥，并配置为每个 Agent 的“encrypt”。',
    installed: (count, all) => `已安装 ${count}/${all}`,
    primary: (count) => `在 ${count} 个节点上为主密钥`,
    certificates: 'TLS 证书',
    formatCertificateScope: (dc) => `本 Agent 和 ${dc} 的服务器`,
    noCertificate: '没有证书',
    validUntil: (date) => `有效期至 ${date}`,
  },
);
