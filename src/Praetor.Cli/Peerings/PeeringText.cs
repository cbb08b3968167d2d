using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Foundation.Wire;
using Praetor.Model.Peerings;

namespace Praetor.Cli.Peerings;

/// <summary>Peerings as the commands print them, without the last line end.</summary>
internal static class PeeringText
{
    public static string FormatTable(IEnumerable<PeeringDetails> peerings) =>
        Columns.Format([
            ["Name", "State", "Imported Svcs", "Exported Svcs", "Meta"],
            .. peerings.Select(FormatRow),
        ])[..^1];

    /// <summary>Consul's output, with two additional lines if the stream is failing.</summary>
    public static string Format(PeeringDetails peering)
    {
        var status = peering.StreamStatus;
        string?[] lines =
        [
            $"Name:         {peering.Name}",
            $"ID:           {peering.ID}",
            $"State:        {peering.State}",
            status.FailingSince is null ? null : $"Failing Since: {FormatTime(status.FailingSince)}",
            status.Failure.Length == 0 ? null : $"Failure:      {Columns.Printable(status.Failure)}",
            peering.DeletedAt is null ? null : $"DeletedAt:    {FormatTime(peering.DeletedAt)}",
            peering.Meta is { Count: > 0 } ? $"Meta:{Indented(FormatMeta(peering))}" : null,
            "",
            $"Peer ID:               {peering.PeerID}",
            $"Peer Server Name:      {peering.PeerServerName}",
            $"Peer CA Pems:          {FormatCount(peering.PeerCAPems)}",
            peering.PeerServerAddresses is { Count: > 0 } all ? $"Peer Server Addresses:{Indented(all)}" : "",
            $"Imported Services: {FormatCount(status.ImportedServices)}",
            $"Exported Services: {FormatCount(status.ExportedServices)}",
            "",
            $"Last Heartbeat:    {FormatTime(status.LastHeartbeat)}",
            $"Last Send:         {FormatTime(status.LastSend)}",
            $"Last Receive:      {FormatTime(status.LastReceive)}",
            "",
            string.Create(CultureInfo.InvariantCulture, $"Create Index: {peering.CreateIndex}"),
            string.Create(CultureInfo.InvariantCulture, $"Modify Index: {peering.ModifyIndex}"),
            "",
        ];
        return string.Join('\n', lines.OfType<string>());
    }

    private static string[] FormatRow(PeeringDetails it) =>
        [
            it.Name,
            it.State,
            FormatCount(it.StreamStatus.ImportedServices),
            FormatCount(it.StreamStatus.ExportedServices),
            string.Join(',', FormatMeta(it)),
        ];

    private static IEnumerable<string> FormatMeta(PeeringDetails peering) =>
        peering.Meta?.Select(static pair => $"{pair.Key}={pair.Value}") ?? [];

    private static string Indented(IEnumerable<string> lines) =>
        string.Concat(lines.Select(static line => $"\n    {Columns.Printable(line)}"));

    private static string FormatCount(IReadOnlyList<string>? list) =>
        (list?.Count ?? 0).ToString(CultureInfo.InvariantCulture);

    private static string FormatTime(GoTime? time) => time is { } it ? TimeText.Format(it) : "<nil>";
}
