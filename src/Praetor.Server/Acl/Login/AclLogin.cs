using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>Builds the parts of a server for auth methods, binding rules, login and logout.</summary>
internal sealed class AclLogin(Proposals proposals, StateStore store, ServerSettings settings, ServerSeams seams)
{
    public void AddTo(AclMethodTable table, BlockingQuery queries, TokenWriter writer, RaftNode raft)
    {
        var logger = seams.Loggers.CreateLogger<AclLogin>();
        var validators = new Validators(new LoginSeams(seams.Web, seams.Time, seams.Ids, logger));
        var local = new LoginMethodTable(table, settings);
        new AuthMethodHandlers(proposals, queries, store, validators, settings, logger).AddTo(local);
        new BindingRuleHandlers(proposals, queries, store, validators, seams.Ids).AddTo(local);
        new LoginHandlers(writer, store, validators, settings, logger).AddTo(local);
        new LogoutHandler(writer, store, raft, seams.Time).AddTo(table);
    }
}
