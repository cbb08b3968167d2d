using System.Globalization;

namespace Praetor.Registrator.Containers;

/// <summary>A port that a container exposes.</summary>
/// <param name="Number">Inside the container.</param>
/// <param name="IsUdp">Otherwise TCP or SCTP.</param>
internal sealed record ContainerPort(int Number, bool IsUdp)
{
    /// <summary>
    /// Whether clients connect to the port without forwarding by the engine, as with host networking or macvlan.
    /// </summary>
    public bool IsDirect { get; init; }

    /// <summary>Whether the container's own configuration lists the port.</summary>
    public bool IsExposed { get; init; }

    /// <summary>The port of its first binding on the host; null if it is not published.</summary>
    public int? HostPort { get; init; }

    /// <summary>The address of that binding; empty for all addresses of the host.</summary>
    public string HostAddress { get; init; } = "";

    /// <summary>The ports in the order of their numbers, TCP first.</summary>
    /// <param name="exposed"><c>Config.ExposedPorts</c>, with names such as <c>80/tcp</c>.</param>
    /// <param name="bindings"><c>NetworkSettings.Ports</c>, with the same names.</param>
    public static IReadOnlyList<ContainerPort> ParseAll(EngineJson exposed, EngineJson bindings)
    {
        var forwarded = bindings.Members.Select(static port => port.Name).ToHashSet(StringComparer.Ordinal);
        var own = exposed.Members.Select(static port => port.Name).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from name in own.Union(forwarded)
            let number = ParseNumber(name.Split('/')[0])
            where number is not null
            let binding = bindings[name].Items.FirstOrDefault()
            orderby number, name
            select new ContainerPort(number.Value, name.EndsWith("/udp", StringComparison.Ordinal))
            {
                IsDirect = !forwarded.Contains(name),
                IsExposed = own.Contains(name),
                HostPort = ParseNumber(binding["HostPort"].Text),
                HostAddress = binding["HostIp"].Text is not ("0.0.0.0" or "::") and var address ? address : "",
            },
        ];
    }

    /// <summary>Null if the text is not the number of a port.</summary>
    public static int? ParseNumber(string text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
