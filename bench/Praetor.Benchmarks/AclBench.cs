using System.Diagnostics;
using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Kv;
using Praetor.Server.Tests.Running;

namespace Praetor.Benchmarks;

/// <summary>
/// What access control adds to the read of a key in a whole server, without HTTP. The cases alternate in short rounds,
/// and the median counts.
/// </summary>
internal static class AclBench
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const int PoliciesOfToken = 20;
    private const int Rounds = 41;
    private const int RequestsOfRound = 100_000;

    public static async Task RunAsync()
    {
        var settings = RunningServer.Settings with
        {
            Acl = new AclSettings
            {
                Enabled = true,
                DefaultPolicy = "deny",
                InitialManagement = Management,
            },
        };
        await using var open = await RunningServer.StartAsync();
        await using var small = await RunningServer.StartAsync(settings);
        await using var large = await RunningServer.StartAsync(settings);
        var many = await FillAsync(large, 10_000);
        (string Name, RunningServer Server, KeyRequest[] Requests, List<double> Times)[] cases =
        [
            ("access control off", open, [await RequestAsync(open)], []),
            ("a token of 20 policies", small, (await FillAsync(small, PoliciesOfToken))[..1], []),
            ("the same among 10,000 tokens and policies", large, many[..1], []),
            ("all 10,000 tokens in turn", large, many, []),
        ];
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var (_, server, requests, times) in cases)
            {
                times.Add(await NanosecondsAsync(server, requests));
            }
        }

        foreach (var (name, _, _, times) in cases)
        {
            Console.WriteLine($"{name, -45} {times.Order().ElementAt(Rounds / 2), 6:F0} ns");
        }
    }

    /// <summary>
    /// Creates as many policies of five rules, and tokens, each with another 20 of the policies. Returns a request for
    /// each token.
    /// </summary>
    private static async Task<KeyRequest[]> FillAsync(RunningServer server, int count)
    {
        for (var at = 0; at < count; at++)
        {
            var rules = $$"""
                key_prefix "shared/" { policy = "read" }
                key_prefix "app-{{at}}/" { policy = "write" }
                key "app-{{at}}/secret" { policy = "deny" }
                service "app-{{at}}" { policy = "write" }
                node_prefix "" { policy = "read" }
                """;
            await server.CallAsync(
                AclMethods.PolicySet,
                new AclPolicySetRequest
                {
                    Token = Management,
                    Policy = new AclPolicy { Name = $"p{at}", Rules = rules },
                }
            );
        }

        var request = await RequestAsync(server);
        var requests = new KeyRequest[count];
        for (var at = 0; at < count; at++)
        {
            var token = new AclToken
            {
                Policies =
                [
                    .. Enumerable
                        .Range(at, PoliciesOfToken)
                        .Select(policy => new AclLink { Name = $"p{policy % count}" }),
                ],
            };
            token = await server.CallAsync(
                AclMethods.TokenSet,
                new AclTokenSetRequest
                {
                    Token = Management,
                    Create = true,
                    AclToken = token,
                }
            );
            requests[at] = request with { Token = token.SecretID };
        }

        return requests;
    }

    private static async Task<KeyRequest> RequestAsync(RunningServer server)
    {
        var entry = new DirEntry { Key = "shared/config" };
        await server.CallAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Token = Management,
                Op = KvOp.Set,
                Entry = entry,
            }
        );
        return new KeyRequest { Key = entry.Key };
    }

    private static async Task<double> NanosecondsAsync(RunningServer server, KeyRequest[] requests)
    {
        var began = Stopwatch.GetTimestamp();
        for (var at = 0; at < RequestsOfRound; at++)
        {
            if ((await server.TryAsync(KvMethods.Get, requests[at % requests.Length])).Value.Entries is not [_])
            {
                throw new InvalidOperationException("The key was not read.");
            }
        }

        return Stopwatch.GetElapsedTime(began).TotalNanoseconds / RequestsOfRound;
    }
}
