using System.Text.RegularExpressions;
using Praetor.Certificates.Trust;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Files;
using Praetor.Model.Machines;
using Praetor.Platform.Storage;
using static Praetor.Foundation.Text.GoQuote;

namespace Praetor.Machines;

// Reads and edits the files of a host that is set up already.
internal sealed partial record MachineFiles
{
    /// <summary>Whether an <c>init</c> or a <c>join</c> has finished here.</summary>
    public bool IsSetUp =>
        new[] { Settings, Role, Secrets, Invitations.CAFile }.All(name => File.Exists(GetPath(name)))
        && !File.Exists(GetPath(Unfinished));

    /// <summary>Returns null while an agent runs. Otherwise no agent can start until the result is disposed.</summary>
    public IDisposable? TryLockData()
    {
        var disk = new FileDisk(DataDir);
        disk.CreateDirectory("");
        return disk.TryLock(DataDirectory.LockFile);
    }

    /// <summary>The file name of the backup that <c>init -restore</c> has used here; null if there was none.</summary>
    public string? ReadRestoredBackup() =>
        File.Exists(GetPath(RestoredFrom)) ? HostFile.ReadAllText(GetPath(RestoredFrom)) : null;

    public bool TrustsSameServers(JoinToken token) =>
        CertificateTrust.FromPem(HostFile.ReadAllText(GetPath(Invitations.CAFile))) is { } trust
        && JoinToken.ComputePin(string.Concat(trust.Pems)) == token.Pin;

    /// <summary>Compares the node's name and address. An empty <see cref="Bind"/> equals every address.</summary>
    public Differences CompareNode(AgentConfig existing, Differences differences)
    {
        // The configuration has only the result of an address template, so this compares the file's text.
        var bind = BindLine.Match(ReadSettings()).Value;
        return differences
            .Compare("-node", existing.Node.Name, Node)
            .Compare("-bind", bind, Bind.Length == 0 ? bind : QuoteWhole(Bind));
    }

    /// <summary>The configuration that <see cref="WriteNodeAsync"/> would produce.</summary>
    /// <exception cref="CommandException">The configuration would be invalid, or the edit would have no effect.</exception>
    public AgentConfig PreviewNode(AgentConfig existing)
    {
        var text = ReadSettings();
        if (NameLine.Match(text).Value != QuoteWhole(existing.Node.Name) || !BindLine.IsMatch(text))
        {
            throw new CommandException(
                $"Cannot change node_name and bind_addr, because they do not come from {GetPath(Settings)}. Edit your own file, and pass neither -node nor -bind."
            );
        }

        return Load($"node_name = {QuoteWhole(Node)}", Bind.Length == 0 ? "" : $"bind_addr = {QuoteWhole(Bind)}");
    }

    /// <summary>Writes the node's name and address, and keeps the operator's other edits of the file.</summary>
    public ValueTask WriteNodeAsync()
    {
        var text = NameLine.Replace(ReadSettings(), _ => QuoteWhole(Node));
        return WriteAsync(Settings, Bind.Length == 0 ? text : BindLine.Replace(text, _ => QuoteWhole(Bind)));
    }

    private string ReadSettings() => HostFile.ReadAllText(GetPath(Settings));

    [GeneratedRegex("""(?<=^node_name *= *)["](?:[^"\\\n]|\\.)*["]""", RegexOptions.Multiline)]
    private static partial Regex NameLine { get; }

    [GeneratedRegex("""(?<=^bind_addr *= *)["](?:[^"\\\n]|\\.)*["]""", RegexOptions.Multiline)]
    private static partial Regex BindLine { get; }
}
