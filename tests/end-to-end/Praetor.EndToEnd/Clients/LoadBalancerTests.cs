using System.Globalization;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>
/// Goal: load balancers send requests to the healthy instances, all of them and no others. Method: haproxy asks the
/// agent's DNS, and nginx is reloaded by the handler of a watch. Neither checks the instances, nor does it repeat a
/// request that failed: what an instance that is gone would respond is seen.
/// </summary>
public sealed class LoadBalancerTests
{
    // More than the instances, which get requests in turn.
    private const int Requests = 6;

    [Fact]
    public async Task Haproxy_follows_srv_records()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        var port = Ports.Free();
        await using var haproxy = StartHaproxy(agent, port);

        await FollowsInstancesAsync(agent, port, "503");
    }

    [Fact]
    public async Task Nginx_is_reloaded_by_the_handler_of_a_watch()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        var port = Ports.Free();
        await using var nginx = StartNginx(agent, port);
        await RespondAsync(port, "502");
        await using var watch = StartWatch(agent);

        await FollowsInstancesAsync(agent, port, "502");
    }

    private static async Task FollowsInstancesAsync(AgentProcess agent, int port, string withoutInstances)
    {
        await RespondAsync(port, withoutInstances);
        await using var first = await WebInstance.StartAsync(agent, "first");
        await RespondAsync(port, "first");
        await using var second = await WebInstance.StartAsync(agent, "second");
        await RespondAsync(port, "first second");
        await first.KillAsync();
        await RespondAsync(port, "second");
        await second.DeregisterAsync();
        await RespondAsync(port, withoutInstances);
    }

    private static async Task RespondAsync(int port, string wanted)
    {
        using var http = new HttpClient();
        http.DefaultRequestHeaders.ConnectionClose = true;
        await Eventually.HoldsAsync($"requests are served by {wanted}", RequestAsync, responses => responses == wanted);

        async Task<string> RequestAsync()
        {
            var responses = new SortedSet<string>(StringComparer.Ordinal);
            for (var i = 0; i < Requests; i++)
            {
                using var response = await http.GetAsync(new Uri($"http://127.0.0.1:{port}/"));
                responses.Add(
                    response.IsSuccessStatusCode
                        ? await response.Content.ReadAsStringAsync()
                        : ((int)response.StatusCode).ToString(CultureInfo.InvariantCulture)
                );
            }

            return string.Join(' ', responses);
        }
    }

    private static Program StartHaproxy(AgentProcess agent, int port)
    {
        var file = Path.Combine(agent.DirectoryPath, "haproxy.cfg");
        File.WriteAllText(
            file,
            $"""
            defaults
              mode http
              retries 0
              timeout connect 5s
              timeout client 10s
              timeout server 10s
            resolvers agent
              nameserver agent 127.0.0.1:{agent.DnsPort}
              accepted_payload_size 8192
              timeout resolve 200ms
              hold valid 200ms
              hold nx 200ms
              hold obsolete 0s
            frontend shop
              bind 127.0.0.1:{port}
              default_backend web
            backend web
              server-template web 5 _web._tcp.service.consul resolvers agent resolve-opts allow-dup-ip init-addr none

            """
        );
        return Program.Start("haproxy", ["-db", "-f", file]);
    }

    private static Program StartNginx(AgentProcess agent, int port)
    {
        File.WriteAllText(Path.Combine(agent.DirectoryPath, "upstream.conf"), "server 127.0.0.1:1 down;");
        File.WriteAllText(
            Path.Combine(agent.DirectoryPath, "nginx.conf"),
            $$"""
            daemon off;
            worker_processes 1;
            pid nginx.pid;
            events {}
            http {
              access_log off;
              client_body_temp_path client_body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              upstream web { include upstream.conf; }
              server {
                listen 127.0.0.1:{{port}};
                location / {
                  proxy_pass http://web;
                  proxy_next_upstream off;
                }
              }
            }
            """
        );
        return Program.Start(
            "nginx",
            ["-p", agent.DirectoryPath, "-c", "nginx.conf", "-e", "stderr"],
            agent.DirectoryPath
        );
    }

    private static Program StartWatch(AgentProcess agent)
    {
        var handler = Path.Combine(agent.DirectoryPath, "reload.sh");
        File.WriteAllText(
            handler,
            """
            set -e
            jq -r 'if . == [] then "server 127.0.0.1:1 down;" else .[].Service | "server \(.Address):\(.Port) max_fails=0;" end' > upstream.conf
            nginx -p . -c nginx.conf -e stderr -s reload
            """
        );
        string[] address = [$"-http-addr=127.0.0.1:{agent.HttpPort}"];
        string[] query = ["-type=service", "-service=web", "-passingonly=true"];
        return Program.Start(Repository.Binary, ["watch", .. address, .. query, "sh", handler], agent.DirectoryPath);
    }
}
