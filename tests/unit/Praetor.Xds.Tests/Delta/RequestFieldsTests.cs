using System.Buffers;
using Google.Protobuf;
using Praetor.Xds.Delta;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

public sealed class RequestFieldsTests
{
    [Fact]
    public void Proxy_may_reconnect_with_twenty_thousand_resources()
    {
        var request = new DeltaRequest { Node = new() { Id = new string('n', 100_000) } };
        foreach (var name in Enumerable.Range(0, 20_000).Select(it => $"service-{it}"))
        {
            request.Subscribe.Add(name);
            request.InitialVersions[name] = new string('0', 64);
        }

        Assert.True(AreFew(request));
    }

    [Fact]
    public void Request_with_very_many_short_fields_is_not_decoded()
    {
        var names = Enumerable.Range(0, 60_000).ToDictionary(it => $"{it}", _ => "v", StringComparer.Ordinal);
        var metadata = names.ToDictionary(
            it => it.Key,
            _ => new ProxyNode.Types.MetadataValue(),
            StringComparer.Ordinal
        );

        Assert.False(AreFew(new() { Subscribe = { Enumerable.Repeat("", 200_000) } }));
        Assert.False(AreFew(new() { InitialVersions = { names } }));
        Assert.False(AreFew(new() { Node = new() { Metadata = new() { Fields = { metadata } } } }));
    }

    private static bool AreFew(DeltaRequest request) =>
        RequestFields.AreFew(new ReadOnlySequence<byte>(request.ToByteArray()));
}
