using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Requests;

/// <summary>Parameters that Consul ignores, so that a request does something other than what it says.</summary>
public sealed class StatedChoiceTests
{
    private const string Reached = "reached the server";

    /// <summary>Bug: <c>?recurse=false</c> deleted every key with the prefix.</summary>
    [Theory]
    [InlineData("recurse", true)]
    [InlineData("recurse=1", true)]
    [InlineData("recurse=true", true)]
    [InlineData("recurse=false", false)]
    [InlineData("recurse=False", false)]
    [InlineData("recurse=0", false)]
    [InlineData("recurse=no", false)]
    public async Task Deletion_is_recursive_unless_the_flag_is_false(string query, bool isRecursive)
    {
        await using var agent = await StartAsync();

        await SendAsync(agent, $"DELETE kv/app?{query}");
        await SendAsync(agent, $"DELETE praetor/journal/kv/app?{query}");

        Assert.Equal(isRecursive ? KvOp.DeleteTree : KvOp.Delete, agent.Requests.OfType<KvsRequest>().Single().Op);
        Assert.Equal(isRecursive, agent.Requests.OfType<JournalPurgeRequest>().Single().Recurse);
    }

    [Theory]
    [InlineData("stale", true)]
    [InlineData("stale=false", false)]
    [InlineData("stale=false&cached=false&consistent", false)]
    public async Task Read_is_stale_unless_the_flag_is_false(string query, bool isStale)
    {
        await using var agent = await StartAsync();

        await SendAsync(agent, $"GET kv/app?{query}");

        Assert.Equal(isStale, agent.Requests.OfType<QueryOptions>().Single().AllowStale);
    }

    /// <summary>Bug: a deletion for another datacenter deleted the local peering of that name.</summary>
    [Theory]
    [InlineData("DELETE peering/east")]
    [InlineData("GET peering/east")]
    [InlineData("GET peerings")]
    [InlineData("POST peering/token")]
    [InlineData("POST peering/establish")]
    public async Task Peering_of_another_datacenter_is_rejected(string call)
    {
        const string Body = """{"PeerName":"east","PeeringToken":"t"}""";
        await using var agent = await StartAsync();

        Assert.Contains(
            "an agent in \"dc2\"",
            await SendAsync(agent, call + "?dc=dc2", Body),
            StringComparison.Ordinal
        );
        Assert.Equal(Reached, await SendAsync(agent, call + "?dc=dc1", Body));
        Assert.Equal(Reached, await SendAsync(agent, call + "?dc=", Body));
    }

    /// <summary>Bug: a write for another namespace changed or deleted the record of the default namespace.</summary>
    [Theory]
    [InlineData("DELETE config/service-defaults/web?ns=NAME", "")]
    [InlineData("DELETE config/service-defaults/web?partition=NAME", "")]
    [InlineData("DELETE connect/intentions/1?ns=NAME", "")]
    [InlineData("PUT config?ns=NAME", """{"Kind":"service-defaults","Name":"web"}""")]
    [InlineData("PUT txn?ns=NAME", """[{"KV":{"Verb":"delete-tree"}}]""")]
    [InlineData("PUT txn", """[{"KV":{"Verb":"delete-tree","Namespace":"NAME"}}]""")]
    [InlineData("PUT txn", """[{"KV":{"Verb":"delete-tree","Partition":"NAME"}}]""")]
    public async Task Write_may_name_only_the_default_namespace(string call, string body)
    {
        await using var agent = await StartAsync();
        Task<string> SendWithAsync(string name) =>
            SendAsync(
                agent,
                call.Replace("NAME", name, StringComparison.Ordinal),
                body.Replace("NAME", name, StringComparison.Ordinal)
            );

        Assert.Contains("Consul Enterprise feature", await SendWithAsync("team"), StringComparison.Ordinal);
        Assert.Equal(Reached, await SendWithAsync("default"));
        Assert.Equal(Reached, await SendWithAsync(""));
    }

    private static Task<ScriptedAgent> StartAsync() =>
        ScriptedAgent.StartAsync("", static _ => RpcError.Invalid(Reached));

    private static async Task<string> SendAsync(ScriptedAgent agent, string call, string body = "")
    {
        var words = call.Split(' ');
        using var request = new HttpRequestMessage(new HttpMethod(words[0]), "/v1/" + words[1]);
        request.Content = new StringContent(body);
        using var response = await agent.Client.SendAsync(request);
        return await response.Content.ReadAsStringAsync();
    }
}
