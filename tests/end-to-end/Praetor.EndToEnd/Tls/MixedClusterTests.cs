using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Tls;

/// <summary>
/// Goal: our servers speak TLS with servers written in Go, in both directions. Method: a Raft cluster of one of ours
/// and the program of tests/end-to-end/go-partner, which has HashiCorp's Raft and Go's TLS; each of them leads once.
/// </summary>
public sealed class MixedClusterTests
{
    [Fact]
    public async Task Go_server_and_Praetor_server_can_each_lead_the_other_over_TLS()
    {
        var program = Environment.GetEnvironmentVariable("PRAETOR_GO_PARTNER");
        Assert.SkipUnless(File.Exists(program), "PRAETOR_GO_PARTNER does not name the test partner");
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        await using var ours = new AgentProcess(_ => new JsonObject
        {
            ["bootstrap_expect"] = 2,
            ["tls"] = new JsonObject
            {
                ["defaults"] = files.BuildFileSettings("dc1-server-consul-0"),
                ["internal_rpc"] = new JsonObject
                {
                    ["verify_incoming"] = true,
                    ["verify_outgoing"] = true,
                    ["verify_server_hostname"] = true,
                },
            },
        });
        var (port, http) = (Ports.Free(), Ports.Free());
        string[] tls =
        [
            $"-tls-ca={files.CA}",
            $"-tls-cert={files.GetPath("dc1-server-consul-0")}",
            $"-tls-key={files.GetPath("dc1-server-consul-0-key")}",
            "-server-name=server.dc1.consul",
        ];
        await using var go = Program.Start(
            program!, // It exists.
            [
                "server",
                "-node=go",
                "-expect=2",
                $"-port={port}",
                $"-lan-port={Ports.Free()}",
                "-wan-port=0",
                $"-http=127.0.0.1:{http}",
                $"-join=127.0.0.1:{ours.SerfLanPort}",
                .. tls,
            ]
        );
        await ours.StartAsync();

        foreach (var leader in new[] { port, ours.ServerPort, port })
        {
            await Eventually.HoldsAsync(
                $"the server on port {leader} leads",
                async () =>
                {
                    // The leader hands over; a server that does not lead returns an error, and the next round asks
                    // again.
                    using var response =
                        leader == port
                            ? await ours.Http.PostAsync("/v1/operator/raft/transfer-leader", content: null)
                            : await ours.Http.PostAsync($"http://127.0.0.1:{http}/transfer", content: null);
                    return await ours.Http.GetStringAsync("/v1/status/leader");
                },
                address => address == $"\"127.0.0.1:{leader}\""
            );
        }

        var call = await Program.RunAsync(
            program!,
            ["rpc", $"-addr=127.0.0.1:{ours.ServerPort}", .. tls, "Status.Leader"]
        );
        Assert.Contains($"127.0.0.1:{port}", call, StringComparison.Ordinal);

        // An agent that has no certificate yet may only ask for one, which our servers do not offer yet.
        await using var outsider = Program.Start(
            program!,
            ["rpc", $"-addr=127.0.0.1:{ours.ServerPort}", "-mode=tls-insecure", "Status.Leader"]
        );
        await outsider.ExitedAsync(TimeSpan.FromSeconds(30));
        Assert.Contains("rpc: can't find service Status.Leader", outsider.Output, StringComparison.Ordinal);
    }
}
