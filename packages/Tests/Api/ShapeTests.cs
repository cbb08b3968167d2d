using System.Reflection;
using System.Runtime.CompilerServices;

namespace Praetor.Packages.Tests.Api;

/// <summary>The rules that let the API grow, for generated and hand-written types alike.</summary>
public sealed class ShapeTests
{
    private static readonly Type[] Types = typeof(PraetorClient).Assembly.GetExportedTypes();

    [Fact]
    public void Assembly_has_its_strong_name_and_no_interface()
    {
        Assert.EndsWith("PublicKeyToken=8ecc1d1f0adabafb", typeof(PraetorClient).Assembly.FullName);
        Assert.DoesNotContain(Types, it => it.IsInterface);
    }

    [Fact]
    public void Methods_are_virtual_and_have_a_result_and_their_optional_parameters_in_options()
    {
        var methods = Types
            .Where(it => it.Name.EndsWith("Client", StringComparison.Ordinal))
            .SelectMany(it => it.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
            .ToList();
        Assert.All(methods, it => Assert.True(it.IsVirtual));

        // A bare task could never get a result.
        Assert.Equal(["RunAsLeaderAsync"], methods.Where(it => it.ReturnType == typeof(Task)).Select(it => it.Name));
        Assert.Equal(
            ["cancellationToken", "options"],
            methods
                .SelectMany(it => it.GetParameters())
                .Where(it => it.IsOptional)
                .Select(it => it.Name)
                .Distinct()
                .Order()
        );
    }

    [Fact]
    public void Models_are_mutable_and_agree_about_the_type_of_a_port()
    {
        var properties = Types
            .Where(it => it.Namespace == "Praetor.Client.Models")
            .SelectMany(it => it.GetProperties())
            .ToList();
        Assert.DoesNotContain(
            properties,
            it => it.SetMethod?.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit)) is true
        );
        Assert.Equal([typeof(int)], properties.Where(it => it.Name == "Port").Select(it => it.PropertyType).Distinct());
    }

    [Fact]
    public async Task Client_is_mocked_by_overriding()
    {
        using PraetorClient client = new MockClient();
        Assert.Equal("mocked", (await client.WatchKeyAsync("mocked").FirstAsync()).Value?.Key);
        await Assert.ThrowsAsync<NotSupportedException>(() => client.KeyValue.DeleteAsync("mocked"));
    }

    [Fact]
    public async Task Mock_sends_no_request_from_a_member_that_it_does_not_override()
    {
        using var mock = new MockClient();
        await Assert.ThrowsAsync<NotSupportedException>(() => mock.Catalog.ListDatacentersAsync());
        await Assert.ThrowsAsync<NotSupportedException>(() => mock.TransactAsync([]));
    }

    [Fact]
    public void Copy_of_options_keeps_generated_and_hand_written_properties()
    {
        var put = new PutKeyOptions { Ttl = TimeSpan.FromHours(1) };
        Assert.Equal(put.Ttl, new PutKeyOptions(put).Ttl);
        var list = new ListChecksOptions { Status = CheckStatus.Critical };
        Assert.Equal(list.Status, new ListChecksOptions(list).Status);
    }

    private sealed class MockClient : PraetorClient
    {
        public override KeyValueClient KeyValue { get; } = new MockKeys();
    }

    private sealed class MockKeys : KeyValueClient
    {
        public override Task<QueryResult<KeyValueEntry?>> GetAsync(
            string key,
            QueryOptions? options = null,
            CancellationToken cancellationToken = default
        ) => Task.FromResult(new QueryResult<KeyValueEntry?>(new() { Key = key }, 1));
    }
}
