using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>The methods of the journal, which Consul's servers do not have.</summary>
public static class JournalMethods
{
    internal static readonly MethodFamily Family = new();

    public static readonly RpcMethod<JournalRequest, JournalReply> List = Family.Add<JournalRequest, JournalReply>(
        "Praetor.JournalList",
        MethodTraits.Read
    );

    /// <summary>Only servers call this method, after they have installed a snapshot.</summary>
    public static readonly RpcMethod<JournalCopyRequest, JournalCopyReply> Copy = Family.Add<
        JournalCopyRequest,
        JournalCopyReply
    >("Praetor.JournalCopy", MethodTraits.OperatorRead);

    public static readonly RpcMethod<JournalPurgeRequest, EmptyReply> Purge = Family.Add<
        JournalPurgeRequest,
        EmptyReply
    >("Praetor.JournalPurge", MethodTraits.Write);

    public static readonly RpcMethod<DCSpecificRequest, JournalPrefixesReply> GetPrefixes = Family.Add<
        DCSpecificRequest,
        JournalPrefixesReply
    >("Praetor.JournalGetPrefixes", MethodTraits.Read);

    public static readonly RpcMethod<JournalPrefixesRequest, EmptyReply> SetPrefixes = Family.Add<
        JournalPrefixesRequest,
        EmptyReply
    >("Praetor.JournalSetPrefixes", MethodTraits.Write);
}
