using System.Globalization;

namespace Praetor.Registrator.Containers;

/// <summary>An event of the engine that can change the services of a container.</summary>
/// <param name="Id">The container's whole ID.</param>
internal abstract record ContainerEvent(string Id)
{
    /// <summary>Null for an event that changes no service.</summary>
    public static ContainerEvent? Parse(EngineJson message)
    {
        var (id, attributes) = (message["Actor"]["ID"].Text, message["Actor"]["Attributes"]);
        // The action of a health event includes the result, as in "health_status: healthy".
        ContainerEvent? found = (message["Type"].Text, message["Action"].Text.Split(':')[0]) switch
        {
            ("container", "start" or "health_status") => new Changed(id),
            ("network", "connect" or "disconnect") => new Changed(attributes["container"].Text),
            ("container", "die") => new Ended(id, ParseNumber(attributes["exitCode"])),
            ("container", "kill") => new Signalled(id, ParseNumber(attributes["signal"])),
            _ => null,
        };
        return found is { Id.Length: > 0 } ? found : null;
    }

    private static int ParseNumber(EngineJson text) =>
        int.TryParse(text.Text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>The container has started, or its health or networks have changed. It must be inspected.</summary>
    public sealed record Changed(string Id) : ContainerEvent(Id);

    /// <summary>The container's process has exited.</summary>
    public sealed record Ended(string Id, int ExitCode) : ContainerEvent(Id);

    /// <summary>The engine has sent the signal of this number, to stop the container or for another reason.</summary>
    public sealed record Signalled(string Id, int Signal) : ContainerEvent(Id);
}
