using System.Net;
using System.Net.Sockets;
using Envoy.Config.Core.V3;
using Envoy.Type.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Files;
using Praetor.Foundation.Network;
using Praetor.Platform.Files;

namespace Praetor.Proxy.Resources;

/// <summary>
/// Converts Envoy's common value types. The methods throw <see cref="RejectedResourceException"/> for invalid values.
/// </summary>
internal static class EnvoyValues
{
    // A .NET timer accepts at most 49 days.
    private const long SecondsMax = 40 * 24 * 3600;

    /// <summary>The duration, at most 40 days; the fallback if it is not set.</summary>
    public static TimeSpan Or(this Duration? duration, TimeSpan fallback) =>
        duration switch
        {
            null => fallback,
            { Seconds: < 0 } or { Nanos: < 0 or >= Duration.NanosecondsPerSecond } =>
                throw new RejectedResourceException("a duration is negative or malformed"),
            { Seconds: > SecondsMax } => TimeSpan.FromSeconds(SecondsMax),
            _ => duration.ToTimeSpan(),
        };

    /// <summary>Converts a timeout, where zero means no timeout. Uses the fallback if it is not set.</summary>
    public static TimeSpan TimeoutOr(this Duration? timeout, TimeSpan fallback) =>
        timeout.Or(fallback) is { Ticks: not 0 } time ? time : Timeout.InfiniteTimeSpan;

    /// <summary>The number, or the fallback if it is not set.</summary>
    public static int Or(this uint? count, int fallback) => (int)Math.Min(count ?? (uint)fallback, int.MaxValue);

    /// <summary>Converts a percentage to a fraction, where 1 is 100%. Returns 0 if it is not set.</summary>
    public static double ToFraction(FractionalPercent? percent) =>
        (percent?.Numerator ?? 0)
        / percent?.Denominator switch
        {
            FractionalPercent.Types.DenominatorType.TenThousand => 1e4,
            FractionalPercent.Types.DenominatorType.Million => 1e6,
            _ => 100,
        };

    /// <summary>The text of a source, read now if it is a file; empty if it is not set.</summary>
    public static string ReadText(DataSource? source)
    {
        try
        {
            return source?.SpecifierCase switch
            {
                DataSource.SpecifierOneofCase.Filename => ReadFile(source.Filename),
                DataSource.SpecifierOneofCase.InlineBytes => source.InlineBytes.ToStringUtf8(),
                DataSource.SpecifierOneofCase.EnvironmentVariable => Environment.GetEnvironmentVariable(
                    source.EnvironmentVariable
                ) ?? throw new RejectedResourceException($"the variable {source.EnvironmentVariable} is not set"),
                _ => source?.InlineString ?? "",
            };
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RejectedResourceException($"cannot read a file, {source?.Filename}: {failure.Message}");
        }
    }

    private static string ReadFile(string path)
    {
        using var file = NonBlockingFile.OpenRead(path);

        // A device has no length. Reading an endless one up to the limit could exhaust a small proxy's heap.
        return file.Length == 0 ? "" : UserInput.ToTextKeepingLineEnds(UserInput.ReadBytes(file, path), path);
    }

    /// <summary>
    /// Converts an IP address or host name with a port, or a Unix socket path. A leading <c>@</c> denotes an abstract
    /// socket.
    /// </summary>
    public static EndPoint ToEndPoint(Address? address)
    {
        try
        {
            return address switch
            {
                { Pipe.Path: ['@', .. var name] } => new UnixDomainSocketEndPoint($"\0{name}"),
                { Pipe.Path: var path } => new UnixDomainSocketEndPoint(path),
                { SocketAddress: { } socket } => IPText.TryParseHost(socket.Address, out var ip)
                    ? new IPEndPoint(ip, (int)socket.PortValue)
                    : new DnsEndPoint(socket.Address, (int)socket.PortValue),
                _ => throw new RejectedResourceException("an address is missing"),
            };
        }
        catch (ArgumentException)
        {
            throw new RejectedResourceException($"the address {address} is invalid");
        }
    }
}
