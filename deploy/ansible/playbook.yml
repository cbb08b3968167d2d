# Sets up a Praetor cluster with two services, an external database and a gateway. See README.md.
# Secrets reach the commands through standard input, because other users of a host can read a command's arguments.
- name: Set up a Praetor cluster
  hosts: servers:clients
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    first_server: "{{ groups.servers[0] }}"
    secrets_file: "{{ inventory_dir }}/praetor-secrets.txt"
    secrets: "{{ lookup('file', secrets_file) }}"
    management_token: "{{ secrets | regex_search('(?<=CONSUL_HTTP_TOKEN=)\\S+') }}"
    node_role: "{{ 'server' if 'servers' in group_names else 'client' }}"
    join_token: "{{ secrets | regex_search('praetor1\\+' ~ node_role ~ '\\+\\S+') }}"
    # The arguments of `praetor services token` and `praetor services add` for each service and gateway.
    workloads:
      - host: "{{ api_host }}"
        token: services token api
        add: services add api -port 8080 -check http://localhost:8080/ -mesh
      - host: "{{ web_host }}"
        token: services token web
        add: services add web -port 8080 -check http://localhost:8080/ -mesh -upstream api:9191 -upstream db:5432
      - host: "{{ gateway_host }}"
        token: gateway token terminating egress -port 8444 -service db
        add: gateway add terminating egress -port 8444 -service db

  tasks:
    - name: Create the cluster
      ansible.builtin.command: praetor init -node {{ inventory_hostname }}
      when: inventory_hostname == first_server
      register: init
      changed_when: "'Nothing to do:' not in init.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

    - name: Save the secrets, which only the first run of init prints
      ansible.builtin.copy:
        content: "{{ init.stdout }}\n"
        dest: "{{ secrets_file }}"
        mode: "0600"
        backup: true
      when: "'CONSUL_HTTP_TOKEN=' in init.stdout | default('')"
      delegate_to: localhost
      become: false
      no_log: true

    - name: Join the cluster
      ansible.builtin.command:
        cmd: praetor join -node {{ inventory_hostname }} -
        stdin: "{{ join_token }}"
      when: inventory_hostname != first_server
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

    - name: Change the settings, and add the external database
      ansible.builtin.command:
        cmd: praetor {{ item }}
        stdin: "{{ management_token }}"
      environment:
        CONSUL_HTTP_TOKEN_FILE: /dev/stdin
      loop:
        - settings backups -interval 6h -retain 28 /var/backups/consul
        - settings journal -keep config/
        - settings external-checks -allow {{ database_address }}/32
        - services add-external db -address {{ database_address }} -port 5432
      when: inventory_hostname == first_server
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

    - name: Create the ACL tokens of the services and the gateway
      ansible.builtin.command:
        cmd: praetor {{ item.token }} -node {{ item.host }} -token-file /dev/stdin
        stdin: "{{ management_token }}"
      loop: "{{ workloads }}"
      when: inventory_hostname == first_server
      register: tokens
      changed_when: "'Nothing to do:' not in tokens.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

    - name: Add the services and the gateway, each with its own ACL token
      ansible.builtin.command:
        cmd: praetor {{ item.add }} -token-file /dev/stdin
        stdin: "{{ hostvars[first_server].tokens.results[index].stdout }}"
      loop: "{{ workloads }}"
      loop_control:
        index_var: index
      when: inventory_hostname == item.host
      register: result
      changed_when: "'Nothing to do:' not in result.stderr"
      no_log: "{{ hide_secrets | default(true) }}"

    # `intention create` behaves as in Consul, so it fails if the intention exists.
    - name: Allow web to call api and the database
      ansible.builtin.command:
        cmd: praetor intention create -token-file /dev/stdin web {{ item }}
        stdin: "{{ management_token }}"
      loop: [api, db]
      when: inventory_hostname == first_server
      register: result
      changed_when: result.rc == 0
      failed_when: result.rc != 0 and 'more than once' not in result.stderr
      no_log: "{{ hide_secrets | default(true) }}"
