using System.Net;
using System.Net.Sockets;
using Envoy.Config.Core.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using SocketAddress = Envoy.Config.Core.V3.SocketAddress;

namespace Praetor.Xds.Resources;

/// <summary>The small messages of Envoy that all resources are made of.</summary>
internal static class Basics
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>The message, checked by Envoy's rules, as a typed configuration.</summary>
    public static Any Pack(IMessage message) => Any.Pack(EnvoyRules.Checked(message));

    public static Duration ToDuration(this GoDuration time) =>
        new()
        {
            Seconds = time.Nanoseconds / NanosecondsPerSecond,
            Nanos = (int)(time.Nanoseconds % NanosecondsPerSecond),
        };

    /// <summary>Null, which is Envoy's default, unless the time is above zero.</summary>
    public static Duration? IfPositive(this GoDuration time) => time > GoDuration.Zero ? time.ToDuration() : null;

    /// <summary>A port out of range stays so, and Envoy's rules refuse it.</summary>
    public static Address AddressOf(string host, int port) =>
        new()
        {
            SocketAddress = new SocketAddress { Address = host, PortValue = (uint)port },
        };

    public static Address PipeOf(string path, uint mode = 0) =>
        new()
        {
            Pipe = new Pipe { Path = path, Mode = mode },
        };

    /// <summary>Only as Envoy reads them: .NET also takes <c>10.1</c>, <c>0x7f.1</c>, brackets and ports.</summary>
    public static IPAddress? IPOf(string text) =>
        IPAddress.TryParse(text, out var address)
        && (
            address.AddressFamily == AddressFamily.InterNetwork
                ? address.ToString() == text
                : !text.AsSpan().ContainsAny('[', '%')
        )
            ? address
            : null;

    /// <summary>The network of one address.</summary>
    public static CidrRange RangeOf(IPAddress address) =>
        new()
        {
            AddressPrefix = address.ToString(),
            PrefixLen = address.AddressFamily == AddressFamily.InterNetwork ? 32u : 128u,
        };

    /// <summary>Says that a resource comes by the same stream.</summary>
    /// <param name="fetchTimeout">How long Envoy waits for its first version; zero for Envoy's default.</param>
    public static ConfigSource SameStream(GoDuration fetchTimeout) =>
        new()
        {
            Ads = new AggregatedConfigSource(),
            ResourceApiVersion = ApiVersion.V3,
            InitialFetchTimeout = fetchTimeout.IfPositive(),
        };

    public static DataSource Inline(string text) => new() { InlineString = text };
}
