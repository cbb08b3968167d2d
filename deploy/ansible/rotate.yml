# Runs the steps of docs/howto/an-administrator-has-left.md that each host needs. Pass --tags tokens or --tags ca.
# The input files are beside the inventory. They reach the commands through standard input, so no host keeps a copy.
- name: Replace the agent tokens
  hosts: servers:clients
  become: true
  gather_facts: false
  tags: [never, tokens]
  tasks:
    - name: Replace the agent token
      ansible.builtin.command:
        cmd: praetor join -repair -new-token -
        stdin: "{{ lookup('file', inventory_dir ~ '/join.token') }}"
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

- name: Replace the tokens of services and gateways, on one host at a time
  hosts: servers:clients
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tags: [never, tokens]
  vars:
    # Each file has the output of `services token -rotate` or `gateway token -rotate`.
    instances:
      - {host: "{{ api_host }}", update: services update api, file: api.token}
      - {host: "{{ web_host }}", update: services update web, file: web.token}
      - {host: "{{ gateway_host }}", update: gateway update egress, file: egress.token}
  tasks:
    - name: Restart the sidecar or gateway with its new token
      ansible.builtin.command:
        cmd: praetor {{ item['update'] }} -token-file /dev/stdin
        stdin: "{{ lookup('file', inventory_dir ~ '/' ~ item.file) }}"
      loop: "{{ instances | selectattr('host', 'eq', inventory_hostname) }}"
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

- name: Trust the new CA
  hosts: servers:clients
  become: true
  gather_facts: false
  any_errors_fatal: true
  tags: [never, ca]
  tasks:
    - name: Install both certificates
      ansible.builtin.command:
        cmd: praetor machine ca trust -
        stdin: "{{ lookup('file', inventory_dir ~ '/next/ca.pem') }}"
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"

- name: Use the new CA, on one server at a time
  hosts: servers
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tags: [never, ca]
  tasks:
    - name: Install the key, and restart the server
      ansible.builtin.command:
        cmd: praetor machine ca use -
        stdin: "{{ lookup('file', inventory_dir ~ '/next/ca-key.pem') }}"
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

- name: Remove the old CA from one server at a time
  hosts: servers
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tags: [never, ca]
  tasks:
    - &finish
      name: Keep only the new certificate
      ansible.builtin.command:
        cmd: praetor machine ca finish -
        stdin: "{{ lookup('file', inventory_dir ~ '/next/ca.pem') }}"
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"

- name: Remove the old CA from the client agents
  hosts: clients
  become: true
  gather_facts: false
  tags: [never, ca]
  tasks:
    - *finish
