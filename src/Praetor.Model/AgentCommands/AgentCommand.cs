using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.AgentCommands;

/// <summary>
/// A command to change registrations, which the leader passes to the agent that owns them. The command has no field for
/// the definition of a check or a proxy, so that a sender cannot make an agent run a program or send a request.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record AgentCommand
{
    // The limit for all strings together. It is far more than a user enters in the web UI's form.
    private const int LengthMax = 8192;

    /// <summary>
    /// The leader sets this ID and shares it only with the agent that runs the command. Leave this field empty.
    /// </summary>
    public string ID { get; init; } = "";

    /// <summary>
    /// The action, which is <c>register</c>, <c>deregister</c>, <c>set-weights</c>, <c>start-maintenance</c>,
    /// <c>end-maintenance</c>, <c>drain</c> or <c>force-leave</c>.
    /// </summary>
    public string Action { get; init; } = "";

    /// <summary>The name of the node whose registrations are changed.</summary>
    public string Node { get; init; } = "";

    /// <summary>The ID of the service instance. Leave the ID empty for an action on the whole node.</summary>
    public string ServiceID { get; init; } = "";

    /// <summary>
    /// The name of the service, for which the ACL permissions are checked. The agent rejects the command if the
    /// instance belongs to another service.
    /// </summary>
    public string ServiceName { get; init; } = "";

    /// <summary>The reason for <c>start-maintenance</c> and <c>drain</c>.</summary>
    public string Reason { get; init; } = "";

    /// <summary>How many healthy instances each service must keep, for <c>drain</c>. The minimum is 1.</summary>
    [WireField(OmitEmpty = true)]
    public int Keep { get; init; }

    /// <summary>The names of the services that may lose all instances, for <c>drain</c>.</summary>
    [WireField(OmitEmpty = true)]
    public IReadOnlyList<string>? Except { get; init; }

    /// <summary>The weights of the instance, for <c>register</c> and <c>set-weights</c>.</summary>
    public Weights? Weights { get; init; }

    /// <summary>The address of the instance, for <c>register</c>.</summary>
    public string Address { get; init; } = "";

    /// <summary>The port of the instance, for <c>register</c>.</summary>
    public int Port { get; init; }

    /// <summary>The tags of the instance, for <c>register</c>.</summary>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>Whether <c>register</c> adds a TCP check that runs every 5 seconds.</summary>
    public bool CheckPort { get; init; }

    /// <summary>
    /// The ACL token with which the agent writes a new instance to the catalog. The default is the agent's default
    /// token.
    /// </summary>
    public string ServiceToken { get; init; } = "";

    /// <summary>Returns why the command is malformed, or null if it is well formed.</summary>
    public string? Fault()
    {
        var isComplete = Action switch
        {
            AgentCommandActions.Register or AgentCommandActions.Deregister => ServiceID.Length > 0,
            AgentCommandActions.SetWeights => ServiceID.Length > 0 && Weights is not null,
            AgentCommandActions.StartMaintenance
            or AgentCommandActions.EndMaintenance
            or AgentCommandActions.Drain
            or AgentCommandActions.ForceLeave => true,
            _ => false,
        };
        string[] texts = [Node, ServiceID, ServiceName, Reason, Address, ServiceToken];
        if (!isComplete)
        {
            return "The command has an unknown action, or lacks a field that its action needs";
        }

        if ((ServiceID.Length == 0) != (ServiceName.Length == 0))
        {
            return "A command about an instance needs both ServiceID and ServiceName";
        }

        // A server that does not know the field drops it when it forwards the command.
        if (Action == AgentCommandActions.Drain && Keep < 1)
        {
            return "A drain needs a value of at least 1 for Keep. If you have set one, upgrade the servers that run Praetor 1.0";
        }

        if (Port is < 0 or > ushort.MaxValue)
        {
            return "The command has an invalid port";
        }

        if (texts.Concat(Tags ?? []).Concat(Except ?? []).Sum(static it => it.Length + 1) > LengthMax)
        {
            return $"The command has more than {LengthMax} characters";
        }

        return null;
    }
}

/// <summary>The values of <see cref="AgentCommand.Action"/>.</summary>
public static class AgentCommandActions
{
    public const string Register = "register";
    public const string Deregister = "deregister";
    public const string SetWeights = "set-weights";
    public const string StartMaintenance = "start-maintenance";
    public const string EndMaintenance = "end-maintenance";

    /// <summary>Starts maintenance mode, if the leader finds enough other healthy instances.</summary>
    public const string Drain = "drain";

    /// <summary>Removes a failed agent from the gossip pool. The leader does this itself.</summary>
    public const string ForceLeave = "force-leave";
}
