using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;
using Praetor.Model.Rpc;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// Sends every row of permissions.txt with seven kinds of token: none, one that has everything but a needed permission,
/// an expired one, a deleted one and a local one of another datacenter, after which nothing may have changed; then one
/// with only the needed permissions, and a management token.
/// </summary>
[Collection(nameof(GuardedCluster))]
public sealed partial class PermissionTableTests(GuardedCluster cluster)
{
    private static readonly string[] Writable =
    [
        "kv/?recurse",
        "internal/ui/nodes?filter=Node!=alpha+and+Node!=gamma",
        "session/list",
        "query",
        "config/service-defaults",
        "config/proxy-defaults",
        "connect/intentions",
        "agent/services",
        "agent/checks",
        "operator/autopilot/configuration",
        "acl/tokens",
        "acl/policies",
        "acl/roles",
        "acl/auth-methods",
        "acl/binding-rules",
    ];

    private readonly Dictionary<string, string> _secrets = [];
    private readonly List<string> _failures = [];

    [Fact]
    public void Table_has_every_RPC_method() =>
        Assert.Empty(
            ServerMethods.All.Select(static it => it.Name).Except(PermissionRow.All.Select(static row => row.Call))
        );

    /// <summary>Another test keeps the page equal to the routes in the code.</summary>
    [Fact]
    public void Table_has_every_HTTP_route_with_each_of_its_methods()
    {
        var routes = File.ReadLines(Path.Combine(Repository.Root, "tests/support/routes.md"))
            .Where(static line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(static line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToDictionary(static it => it[1].Trim('`'), static it => it[2].Length > 0 ? it[2].Split(' ') : ["GET"]);
        var covered = PermissionRow
            .All.Where(static row => row.IsHttp)
            .Select(static row => row.Call.Split(' ', '?'))
            .Select(it => $"{it[0]} {FindRoute(it[1])}");

        Assert.NotEmpty(routes);
        Assert.Empty(
            routes.SelectMany(static route => route.Value.Select(method => $"{method} {route.Key}")).Except(covered)
        );

        string? FindRoute(string path) =>
            routes
                .Keys.Where(it => it == path || (it[^1] == '/' && path.StartsWith(it, StringComparison.Ordinal)))
                .MaxBy(static it => it.Length);
    }

    [Fact]
    public Task HTTP_routes_of_a_server_need_exactly_their_permissions() =>
        CheckAsync(cluster.Server, "alpha", isHttp: true);

    [Fact]
    public Task HTTP_routes_of_a_client_agent_need_exactly_their_permissions() =>
        CheckAsync(cluster.Client, "gamma", isHttp: true);

    [Fact]
    public Task RPC_methods_need_exactly_their_permissions() => CheckAsync(cluster.Server, "alpha", isHttp: false);

    private async Task CheckAsync(AgentProcess agent, string node, bool isHttp)
    {
        // The table describes a cluster whose change stream is in use. The first stream needs a permission.
        await agent.ManageAsync("GET /v1/praetor/watch?prefix=vault/");
        var subjects = new RowSubjects(agent, node);
        var table = PermissionRow.All.Where(row => row.IsHttp == isHttp).ToList();
        var rows = await Task.WhenAll(table.Select(subjects.CreateAsync));
        foreach (var permissions in rows.SelectMany(static row => row.Needs.Select(row.AllBut)))
        {
            await SecretAsync(permissions);
        }

        var before = await StateAsync(agent, subjects.Run);
        foreach (var row in rows)
        {
            await CheckRejectedAsync(agent, row);
        }

        Assert.True(_failures.Count == 0, string.Join('\n', _failures));
        Assert.Equal(before, await StateAsync(agent, subjects.Run));
        foreach (var (row, line) in rows.Zip(table).Where(static it => it.First.Status is not null))
        {
            await CheckAllowedAsync(agent, row, "exact", await SecretAsync(row.Needs));
            await CheckAllowedAsync(agent, await subjects.CreateAsync(line), "management", TokenRequests.Management);
        }

        Assert.True(_failures.Count == 0, string.Join('\n', _failures));
    }

    private async Task CheckRejectedAsync(AgentProcess agent, PermissionRow row)
    {
        var anonymous = await SendAsync(agent, row, "");
        Expect(row, "anonymous", anonymous, IsRejected(row, anonymous) && !anonymous.IsFiltered);
        foreach (var right in row.Needs)
        {
            var reply = await SendAsync(agent, row, await SecretAsync(row.AllBut(right)));
            var saysWhy = row.Otherwise switch
            {
                "denied" => reply.Has($"lacks permission '{string.Join(':', right.Split(':')[..2])}'"),
                "filters" => reply.IsFiltered,
                _ => true,
            };
            Expect(row, $"without {right}", reply, IsRejected(row, reply) && saysWhy);
        }

        foreach (var (kind, secret) in cluster.Invalid)
        {
            var reply = await SendAsync(agent, row, secret);
            Expect(
                row,
                kind,
                reply,
                row.Otherwise switch
                {
                    "open" => reply.Status == row.Status,
                    "fails" => reply.Status != 200,
                    _ => reply.Status != 200 && reply.Has("ACL not found"),
                }
            );
        }
    }

    private static bool IsRejected(PermissionRow row, Reply reply) =>
        row.Otherwise switch
        {
            // A transaction reports the denial of an operation among its errors.
            "denied" or "refused" => reply.Has("Permission denied") && (reply.Status == 403 || reply.Has("OpIndex")),
            "filters" or "hides" => reply.Status is 200 or 404 && !reply.Has(row.Marker),
            "open" or "valid" => reply.Status == row.Status,
            "fails" => reply.Status != 200,
            _ => throw new ArgumentException(row.Line),
        };

    private async Task CheckAllowedAsync(AgentProcess agent, PermissionRow row, string kind, string secret)
    {
        // These two fail while a busy host delays a member.
        var reply = row.Call is "GET /v1/operator/keyring?local-only=true" or "GET /v1/operator/autopilot/health"
            ? await agent.UntilAsync(secret, row.Call, static it => it.Status is not (429 or 500))
            : await SendAsync(agent, row, secret);
        Expect(
            row,
            kind,
            reply,
            reply.Status == row.Status
                && reply.Has(row.Marker)
                && !reply.Has("OpIndex")
                && !(kind == "management" && reply.IsFiltered)
        );
    }

    private void Expect(PermissionRow row, string kind, Reply reply, bool isRight)
    {
        if (!isRight)
        {
            _failures.Add(
                $"{row.Call} ({kind}): {reply.Status} filtered={reply.IsFiltered} {reply.Text[..Math.Min(200, reply.Text.Length)]}"
            );
        }
    }

    private Task<Reply> SendAsync(AgentProcess agent, PermissionRow row, string secret) =>
        row.IsHttp ? agent.SendAsync(secret, row.Call, row.Body) : cluster.Calls.SendAsync(secret, row.Call, row.Body);

    private async Task<string> SecretAsync(IEnumerable<string> permissions)
    {
        var key = string.Join(' ', permissions);
        return _secrets.GetValueOrDefault(key)
            ?? (_secrets[key] = (await cluster.Server.IssueAsync(permissions)).Secret);
    }

    private static Task<string[]> StateAsync(AgentProcess agent, string run) =>
        Task.WhenAll(
            Writable
                .Append($"event/list?name={run}")
                .Select(async path => VirtualAddress().Replace((await agent.ManageAsync($"GET /v1/{path}")).Text, ""))
        );

    // An agent copies this address of a sidecar from the catalog at its next comparison, which can come at any time.
    [GeneratedRegex(
        """
            "TaggedAddresses":\{"consul-virtual":\{[^}]*\}\},
            """
    )]
    private static partial Regex VirtualAddress();
}
