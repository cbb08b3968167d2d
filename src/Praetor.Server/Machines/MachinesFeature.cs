using Praetor.Server.Acl.Objects;

namespace Praetor.Server.Machines;

/// <summary>Adds the methods that admit machines with a join token, and give them the DNS token.</summary>
internal static class MachinesFeature
{
    public static void AddTo(ServerCore core, TokenWriter tokens)
    {
        new MachineHandlers(tokens, core.Store, core.Directory, core.Settings, core.Seams).AddTo(core.Methods);
        new DnsTokenHandler(core.Queries).AddTo(core.Methods);
    }
}
