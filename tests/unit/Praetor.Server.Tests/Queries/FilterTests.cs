using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.State.PreparedQueries;
using Xunit;

namespace Praetor.Server.Tests.Queries;

/// <summary>
/// What the recorded responses of Consul do not show of filters on the catalog: lists that change their form, and
/// waiting queries.
/// </summary>
public sealed class FilterTests
{
    [Fact]
    public async Task List_of_a_nodes_services_is_null_only_without_a_filter()
    {
        await using var server = await RunningServer.StartAsync();
        await RegisterAsync(server, "n", null);

        Assert.Null((await ListAsync("")).Services);
        Assert.Empty((await ListAsync("Port == 1")).Services!);

        async Task<NodeServiceList> ListAsync(string filter)
        {
            var request = new NodeSpecificRequest { Node = "n", Filter = filter };
            return (await server.CallAsync(CatalogMethods.NodeServiceList, request)).NodeServices!;
        }
    }

    /// <summary>
    /// The filter would take its whole budget. The call must return before it runs, or no port would notice the
    /// disconnect.
    /// </summary>
    [Fact]
    public async Task Costly_filter_ends_when_its_client_disconnects()
    {
        await using var server = await RunningServer.StartAsync();
        await RegisterLargeAsync(server, "n");
        var costly = string.Join(" or ", Enumerable.Repeat("TaggedAddresses.wan matches `(a?){1000}b`", 7));
        using var client = new CancellationTokenSource();

        var call = server
            .TryAsync(CatalogMethods.ListNodes, new DCSpecificRequest { Filter = costly }, client.Token)
            .AsTask();
        client.Cancel();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
    }

    [Fact]
    public async Task Filter_that_needs_too_much_work_returns_an_error_instead_of_a_partial_list()
    {
        await using var server = await RunningServer.StartAsync();
        await RegisterLargeAsync(server, "n");
        var part = $"TaggedAddresses.wan not contains {new string('b', 20_000)}";
        var request = new DCSpecificRequest { Filter = $"{part} and {part} and {part}" };
        await RegisterLargeAsync(server, "o");

        var result = await server.TryAsync(CatalogMethods.ListNodes, request, CancellationToken.None);

        Assert.Equal(RecordFilter.TooMuchWork, result.Error?.Text);
    }

    [Theory]
    [InlineData(0UL)]
    [InlineData(ulong.MaxValue)]
    public async Task Short_filter_over_large_records_is_served_in_full(ulong index)
    {
        await using var server = await RunningServer.StartAsync();
        await RegisterLargeAsync(server, "n");
        var request = new DCSpecificRequest
        {
            Filter = string.Join(" and ", Enumerable.Repeat("b not in TaggedAddresses.wan", 10)) + " and Node == n",
            MinQueryIndex = index,
            MaxQueryTime = GoDuration.FromMilliseconds(1),
        };

        Assert.Single((await server.CallAsync(CatalogMethods.ListNodes, request)).Nodes!);
    }

    /// <summary>
    /// A filter can ask for fields of the node, which the list of services does not depend on otherwise.
    /// </summary>
    [Theory]
    [InlineData("")]
    [InlineData(" or Address matches `(a?){1000}b`")]
    public async Task Filtered_list_of_services_wakes_its_client_when_a_node_changes(string costly)
    {
        await using var server = await RunningServer.StartAsync();
        var web = new NodeService { Service = "web" };
        await RegisterAsync(server, "n", web);
        var request = new DCSpecificRequest { Filter = "Address == \"10.0.0.2\"" + costly };
        var before = await server.CallAsync(CatalogMethods.ListServices, request);
        Assert.Empty(before.Services!);

        var waiting = WaitForServicesAsync(before.Index);
        await RegisterAsync(server, "n", null, "10.0.0.2");

        Assert.Equal(["web"], (await waiting).Services!.Keys);

        // The leader registers its own node meanwhile, which wakes the query too.
        async Task<IndexedServices> WaitForServicesAsync(ulong index)
        {
            while (true)
            {
                var reply = await server.CallAsync(CatalogMethods.ListServices, request with { MinQueryIndex = index });
                if (reply.Services is { Count: > 0 })
                {
                    return reply;
                }

                index = reply.Index;
            }
        }
    }

    [Theory]
    [InlineData("^(.*)-(.*)$", 4096)]
    [InlineData("a{1000}b{24}", 256)]
    public void Name_length_limit_of_a_query_template_shrinks_as_its_regexp_grows(string regexp, int lengthMax)
    {
        var options = new QueryTemplateOptions { Type = QueryTemplateOptions.NamePrefixMatch, Regexp = regexp };
        Assert.True(QueryTemplate.TryRead(new PreparedQuery { Template = options }, out var template, out _));

        Assert.True(template.TryRender(new string('a', lengthMax), "", out _, out _));
        Assert.False(template.TryRender(new string('a', lengthMax + 1), "", out _, out _));
    }

    private static Task RegisterLargeAsync(RunningServer server, string node) =>
        server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = node,
                Address = "10.0.0.1",
                TaggedAddresses = new SortedList<string, string> { ["wan"] = new string('a', 400_000) },
            }
        );

    private static Task RegisterAsync(
        RunningServer server,
        string node,
        NodeService? service,
        string address = "10.0.0.1"
    ) =>
        server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = node,
                Address = address,
                Service = service,
            }
        );
}
