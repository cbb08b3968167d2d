using System.Net;
using System.Net.Sockets;
using Envoy.Config.Core.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using SocketAddress = Envoy.Config.Core.V3.SocketAddress;

namespace Praetor.Xds.Resources;

/// <summary>Creates the small Envoy messages that all resources use.</summary>
internal static class Basics
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>Validates a message with Envoy's rules, and packs it as a typed configuration.</summary>
    public static Any Pack(IMessage message) => Any.Pack(EnvoyRules.Checked(message));

    public static Duration ToDuration(this GoDuration time) =>
        new()
        {
            Seconds = time.Nanoseconds / NanosecondsPerSecond,
            Nanos = (int)(time.Nanoseconds % NanosecondsPerSecond),
        };

    /// <summary>Returns null, which selects Envoy's default, unless the duration is positive.</summary>
    public static Duration? IfPositive(this GoDuration time) => time > GoDuration.Zero ? time.ToDuration() : null;

    /// <summary>Does not check the port. Envoy's validation rules reject an invalid port later.</summary>
    public static Address CreateAddress(string host, int port) =>
        new()
        {
            SocketAddress = new SocketAddress { Address = host, PortValue = (uint)port },
        };

    public static Address CreatePipe(string path, uint mode = 0) =>
        new()
        {
            Pipe = new Pipe { Path = path, Mode = mode },
        };

    /// <summary>Returns null for a text that Envoy does not accept as an IP address.</summary>
    public static IPAddress? ParseIP(string text) => IPText.TryParse(text, out var address) ? address : null;

    /// <summary>Returns the CIDR range that contains only this address.</summary>
    public static CidrRange CreateHostRange(IPAddress address) =>
        new()
        {
            AddressPrefix = address.ToString(),
            PrefixLen = address.AddressFamily == AddressFamily.InterNetwork ? 32u : 128u,
        };

    /// <summary>Tells Envoy to fetch a resource over the same ADS stream.</summary>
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
