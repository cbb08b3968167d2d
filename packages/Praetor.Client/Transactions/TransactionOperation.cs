namespace Praetor.Client.Models;

/// <summary>One step of <see cref="PraetorClient.TransactAsync"/>.</summary>
public abstract class TransactionOperation
{
    private protected TransactionOperation() { }
}

/// <summary>A step of a transaction that concerns a node.</summary>
public sealed class NodeOperation(CatalogVerb verb, CatalogNode node) : TransactionOperation
{
    /// <summary>What is done with it.</summary>
    public CatalogVerb Verb => verb;

    /// <summary>Found by its name.</summary>
    public CatalogNode Node => node;
}

/// <summary>A step of a transaction that concerns an instance.</summary>
public sealed class ServiceOperation(CatalogVerb verb, string node, ServiceInstance service) : TransactionOperation
{
    /// <summary>What is done with it.</summary>
    public CatalogVerb Verb => verb;

    /// <summary>The name of its node.</summary>
    public string Node => node;

    /// <summary>Found by its ID, which must be set.</summary>
    public ServiceInstance Service => service;
}

/// <summary>A step of a transaction that concerns a check.</summary>
public sealed class CheckOperation(CatalogVerb verb, CheckResult check) : TransactionOperation
{
    /// <summary>What is done with it.</summary>
    public CatalogVerb Verb => verb;

    /// <summary>Found by its node and its ID.</summary>
    public CheckResult Check => check;
}

/// <summary>
/// The operations of a transaction on the catalog. They are for nodes without an agent, since an agent undoes changes
/// to its own.
/// </summary>
public enum CatalogVerb
{
    /// <summary>Reads the entry, which must exist.</summary>
    Get,

    /// <summary>Creates or replaces the whole entry, also the fields that this client does not have.</summary>
    Set,

    /// <summary>Writes the entry, which must have the given <c>ModifyIndex</c>; with 0 it must not exist.</summary>
    Cas,

    /// <summary>Deletes the entry, if it exists.</summary>
    Delete,

    /// <summary>Deletes the entry, which must have the given <c>ModifyIndex</c>.</summary>
    DeleteCas,
}
